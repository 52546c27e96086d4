package dev.kubeone.steps.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.files.WantedFile;
import dev.kubeone.steps.kubelet.KubeletCheck;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CustomizationTest {
    private static final String AUDIT = """
            controlPlaneComponents:
              apiServer:
                extraArgs: [{name: service-account-issuer, value: "https://z"}, {name: service-account-issuer, value: "https://a"}]
                extraVolumes: [{name: audit, hostPath: /etc/audit, mountPath: /audit}]
            files: [{path: /etc/audit/policy.yaml, content: %s, hosts: [controlPlane]}]
            """;

    private final ObservedCluster cluster = new ObservedCluster();

    /** Makes the control planes report what the current manifest generates. */
    private void runCurrentManifest() {
        var view = cluster.view();
        for (var host : view.controlPlanes()) {
            var flags = new HashMap<>(ComponentFlags.wanted(view, host));
            var components = host.facts().components().toBuilder()
                    .apiServerFlags(flags.remove(ComponentFlags.API_SERVER))
                    .flags(flags);
            cluster.put(host.facts().toBuilder().components(components.build()).build());
            WantedFile.on(view, host)
                    .forEach(file -> cluster.add(
                            host.name(),
                            CheckFact.of("files.written", file.file().path(), file.id()),
                            CheckFact.of("files.present", file.file().path())));
        }
    }

    private List<String> steps() {
        return ObservedCluster.ids(cluster.plan(RunKind.APPLY), "(Write|Remove)Files|Configure(ApiServer|Components)")
                .stream()
                .filter(id -> !id.matches("cp-[23]/.*"))
                .toList();
    }

    @Test
    void onlyTheFirstValueOfARepeatedFlagIsLeftToKubeadmWhichWouldSortThem() {
        var view = cluster.with(AUDIT.formatted("one")).view();
        var host = view.controlPlanes().get(0);

        assertThat(new KubeadmConfig(view).init(host))
                .contains("https://z", PodPatches.DIRECTORY)
                .doesNotContain("https://a");
        assertThat(PodPatches.files(view, host).get("kube-apiserver0+json.json"))
                .contains("--service-account-issuer=https://a");
        assertThat(new KubeadmConfig(view).join(view.workers().get(0))).doesNotContain("patches");
    }

    @Test
    void aChangedFileRestartsOnlyTheComponentThatMountsIt() {
        cluster.with(AUDIT.formatted("one"));
        runCurrentManifest();
        assertThat(steps()).isEmpty();

        cluster.with(AUDIT.formatted("two"));

        assertThat(steps()).containsExactly("cp-1/WriteFiles", "cp-1/ConfigureApiServer");
    }

    @Test
    void aFileIsRemovedAfterItsReaderNoLongerNeedsIt() {
        cluster.with(AUDIT.formatted("one"));
        runCurrentManifest();

        cluster.with("");

        assertThat(steps()).containsExactly("cp-1/ConfigureApiServer", "cp-1/RemoveFiles");
    }

    @Test
    void aRemovedFlagOfEtcdIsDrift() {
        cluster.with("controlPlaneComponents: {etcd: {flags: {log-level: warn}}}");
        runCurrentManifest();
        var seen = new HashMap<>(cluster.host("cp-1").components().flags().get("etcd"));
        seen.remove("log-level"); // an observer asks only for the manifest's flags
        var view = cluster.with("").view();

        assertThat(ComponentFlags.differences(
                        "etcd", seen, view, view.controlPlanes().get(0)))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "1.33.4, experimental-corrupt-check-time",
        "1.36.3, experimental-corrupt-check-time",
        "1.37.2, corrupt-check-time"
    })
    void etcdChecksForCorruptionWithTheFlagsOfItsRelease(String version, String flag) {
        var manifest =
                cluster.manifest.toBuilder().versions(new Versions(version)).build();

        assertThat(ComponentFlags.wanted(manifest, "etcd").keySet())
                .filteredOn(name -> name.contains("corrupt"))
                .containsExactly(flag);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | cpuManagerPolicy: static | true",
                "cpuManagerPolicy: static | cpuManagerPolicy: static | false",
                "cpuManagerPolicy: static | serializeImagePulls: false | false",
                "cpuManagerPolicy: static | reservedSystemCPUs: '1' | true",
                "memoryManagerPolicy: Static | memoryManagerPolicy: None | true",
                "'' | reservedSystemCPUs: '1' | false"
            })
    void aNodeIsDrainedOnlyIfACheckpointBecomesInvalid(String running, String wanted, boolean drained) {
        if (!running.isEmpty()) {
            var dropIn = KubeletSettings.of(
                    cluster.manifest, cluster.manifest.staticWorkers().hosts().get(0));
            cluster.report(
                    "w-1",
                    KubeletCheck.KUBELET,
                    Map.of("/var/lib/kubelet/config.yaml", running, KubeletSettings.PATH, dropIn));
        }

        var plan =
                cluster.with("kubeletConfig: {extraConfig: {" + wanted + "}}").plan(RunKind.APPLY);

        assertThat(plan.steps()
                        .filter(step -> step.host().equals("w-1"))
                        .map(PlannedStep::name)
                        .filter(name -> name.matches("DrainNode|ConfigureKubelet|UncordonNode")))
                .isEqualTo(
                        drained
                                ? List.of("DrainNode", "ConfigureKubelet", "UncordonNode")
                                : List.of("ConfigureKubelet"));
    }

    @Test
    void allChangedPodsOfAHostShareOneStep() {
        runCurrentManifest();
        var first = cluster.view().controlPlanes().get(0).facts();
        var flags = new HashMap<>(first.components().flags());
        flags.put(ComponentFlags.ETCD, Map.of("quota-backend-bytes", "1"));
        flags.put(ComponentFlags.SCHEDULER, Map.of("profiling", "true"));
        var seen = first.components().toBuilder().flags(flags).apiServerFlags(Map.of("profiling", "true"));
        cluster.put(first.toBuilder().components(seen.build()).build());

        assertThat(cluster.plan(RunKind.RECONCILE)
                        .steps()
                        .filter(step -> step.name().matches("Configure(ApiServer|Components)|ProtectEtcd")))
                .singleElement()
                .satisfies(step -> {
                    assertThat(step.id()).isEqualTo("cp-1/ConfigureApiServer");
                    assertThat(step.inputs()).containsEntry("COMPONENTS", "etcd kube-scheduler");
                    assertThat(step.reason()).contains("kube-apiserver's flag", "etcd's flag", "kube-scheduler's flag");
                });
    }

    @Test
    void etcdGetsItsCorruptionChecksOnlyWhileEveryControlPlaneResponds() {
        runCurrentManifest();
        var first = cluster.view().controlPlanes().get(0).facts();
        var flags = new HashMap<>(first.components().flags());
        flags.put(ComponentFlags.ETCD, Map.of(ComponentFlags.CLUSTER_STATE, ComponentFlags.EXISTING));
        cluster.put(first.toBuilder()
                .components(first.components().toBuilder().flags(flags).build())
                .build());
        assertThat(ObservedCluster.ids(cluster.plan(RunKind.RECONCILE), "ConfigureComponents"))
                .containsExactly("cp-1/ConfigureComponents");

        cluster.put(UpgradeExample.at("1.34.4")
                .silent("cp-3")
                .wanted()
                .facts()
                .host("cp-3")
                .orElseThrow());

        assertThat(ObservedCluster.ids(cluster.plan(RunKind.RECONCILE), "ConfigureComponents"))
                .isEmpty();
    }

    @Test
    void filesAndKubeletSettingsPrecedeAnUpgrade() {
        cluster.with(AUDIT.formatted("one") + "kubeletConfig: {extraConfig: {serializeImagePulls: false}}");
        cluster.manifest =
                cluster.manifest.toBuilder().versions(new Versions("1.34.5")).build();

        assertThat(ObservedCluster.ids(cluster.plan(RunKind.APPLY), ".*"))
                .containsSubsequence(
                        "cp-1/WriteFiles", "cp-3/WriteFiles", "w-1/ConfigureKubelet", "cp-1/KubeadmUpgradeApply")
                .containsOnlyOnce("w-1/ConfigureKubelet");
    }
}
