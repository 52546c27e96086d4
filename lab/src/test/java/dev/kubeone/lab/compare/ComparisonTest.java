package dev.kubeone.lab.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.objects.Manifests;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Workloads, containers, flags, variables and mounts. */
class ComparisonTest {
    private static final String VOLUMES =
            "[{name: a, hostPath: {path: /a/}}, {name: b, hostPath: {path: /b}}, {name: sub, hostPath: {path: /a/sub}}]";

    @Test
    void missingWorkloadsAndContainersAreReported() {
        var upstream = workload("DaemonSet", "agent", "{name: main, image: agent}, {name: probe, image: probe}")
                + workload("Deployment", "webhook", "{name: main, image: webhook, args: [--port=1]}");

        assertThat(lines(upstream, workload("DaemonSet", "agent", "{name: main, image: agent}")))
                .containsExactly("DaemonSet/agent: container probe", "Deployment/webhook: workload");
    }

    @Test
    void renamedWorkloadsAndContainersArePairedByImage() {
        var upstream = workload("Deployment", "theirs", "{name: one, image: 'a.io/x/app:v1@sha256:0', args: [--a]}");
        var ours = workload("DaemonSet", "ours", "{name: two, image: 'mirror:5000/app:v2'}");

        assertThat(lines(upstream, ours)).containsExactly("Deployment/theirs/one: flag --a  (upstream: true)");
    }

    @Test
    void initContainersOfCronJobsAreCompared() {
        var cronJob = """
                apiVersion: batch/v1
                kind: CronJob
                metadata: {name: backup}
                spec: {jobTemplate: {spec: {template: {spec: {initContainers: [{name: dump, image: db, args: [%s]}]}}}}}
                """;

        assertThat(lines(cronJob.formatted("--all"), cronJob.formatted("")))
                .containsExactly("CronJob/backup/dump: flag --all  (upstream: true)");
    }

    @Test
    void flagsMatchHoweverTheyAreWritten() {
        assertThat(missing(
                        "command: [app, -conf, /c, --elect], args: ['--socket=$(S)'], env: [{name: S, value: /s}]",
                        "args: [--socket, /s, --elect=true, --conf=/c, --only-ours]"))
                .isEmpty();
    }

    @Test
    void absentAndDifferentFlagsAreReported() {
        assertThat(missing("args: [--a=1, --b=2, --c=3, --c=4]", "args: [--b=5, --c=3]"))
                .containsExactly("flag --a  (upstream: 1)", "flag --b=2  (ours: 5)", "flag --c=4  (ours: 3)");
    }

    @Test
    void absentFeatureGatesAreReportedWithTheirValue() {
        assertThat(missing("args: [--feature-gates=A=true]", "args: []"))
                .containsExactly("flag --feature-gates=A=true");
    }

    @Test
    void longOptionsOfAShellScriptAreFlags() {
        assertThat(missing("command: [/bin/sh, -ec, 'mkdir -p /x; app --a=1 --b=2']", "command: [app, --a=1]"))
                .containsExactly("flag --b  (upstream: 2)");
    }

    @Test
    void absentAndDifferentVariablesAreReported() {
        var upstream = """
                envFrom: [{configMapRef: {name: settings}}],
                env: [{name: A, value: a}, {name: B, value: b}, {name: C, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}},
                      {name: D, valueFrom: {secretKeyRef: {name: s, key: k}}}]""";
        var ours = """
                env: [{name: B, value: x}, {name: C, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: D, value: d}]""";

        assertThat(missing(upstream, ours))
                .containsExactly(
                        "env A  (upstream: a)",
                        "env B=b  (ours: x)",
                        "env C=<spec.nodeName>  (ours: <metadata.name>)",
                        "envFrom ConfigMap/settings");
    }

    @Test
    void mountsAreComparedByPathSourcePropagationAndAccess() {
        var upstream = """
                volumeMounts: [{name: a, mountPath: /same/}, {name: a, mountPath: /absent}, {name: a, mountPath: /source},
                               {name: a, mountPath: /shared, mountPropagation: Bidirectional}, {name: a, mountPath: /rw}]""";
        var ours = """
                volumeMounts: [{name: a, mountPath: /same}, {name: b, mountPath: /source}, {name: a, mountPath: /shared},
                               {name: a, mountPath: /rw, readOnly: true}]""";

        assertThat(missing(upstream, ours))
                .containsExactly(
                        "mount /absent  (host: /a)",
                        "mount /source from /a  (ours: /b)",
                        "mount /shared Bidirectional",
                        "mount /rw writable");
    }

    @Test
    void aHostDirectoryCoversTheSameDirectoriesBelowIt() {
        var ours = "volumeMounts: [{name: a, mountPath: /mnt}]";

        assertThat(missing("volumeMounts: [{name: sub, mountPath: /mnt/sub}]", ours))
                .isEmpty();
        assertThat(missing("volumeMounts: [{name: b, mountPath: /mnt/sub}, {name: b, mountPath: /mnt2}]", ours))
                .containsExactly("mount /mnt/sub from /b  (ours: /a/sub)", "mount /mnt2  (host: /b)");
    }

    @Test
    void aValueOfSeveralLinesIsReportedOnOneLine() {
        var variable = "env: [{name: A, value: \"a\\n%s\"}]";

        assertThat(missing(variable.formatted("b"), variable.formatted("c")))
                .singleElement()
                .asString()
                .matches("env A=<text \\w{8}>  \\(ours: <text \\w{8}>\\)");
    }

    private static List<String> missing(String upstream, String ours) {
        var container = "{name: main, image: app, %s}";
        return lines(
                        workload("Deployment", "app", container.formatted(upstream)),
                        workload("Deployment", "app", container.formatted(ours)))
                .stream()
                .map(line -> line.replace("Deployment/app/main: ", ""))
                .toList();
    }

    private static List<String> lines(String upstream, String ours) {
        return Comparison.of(Manifests.parse(upstream), Manifests.parse(ours), "kube-system").stream()
                .map(Omission::line)
                .toList();
    }

    private static String workload(String kind, String name, String containers) {
        return """
                ---
                apiVersion: apps/v1
                kind: %s
                metadata: {name: %s}
                spec: {template: {spec: {containers: [%s], volumes: %s}}}
                """.formatted(kind, name, containers.replace('\n', ' '), VOLUMES);
    }
}
