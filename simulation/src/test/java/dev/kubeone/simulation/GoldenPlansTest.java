package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.KubeletConfig;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.pki.RotationGoal;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.planner.Planner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The whole plan of every kind of run. Each step has a digest of its reasons, inputs and limits. {@code RepairTest} has that of a repair. */
class GoldenPlansTest {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private static final RunOptions ALL = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));
    private static final RunOptions PATCH = RunOptions.of(new RunKind.PatchOptions(true, false, 1));
    private static final RunOptions RESTORE = RunOptions.of(new RunKind.RestoreOptions("latest", 1));
    private static final KubeOneCluster OLD = cluster("1.33.13");
    private static final KubeOneCluster STATIC = ExampleCluster.named("demo", "1.33.13", 2);
    private static final KubeOneCluster CHANGED = OLD.toBuilder()
            .kubeletConfig(KubeletConfig.DEFAULTS.toBuilder()
                    .maxPods(50)
                    .podPidsLimit(99L)
                    .imageMinimumGCAge("5m")
                    .build())
            .build();

    @TempDir
    Path directory;

    private StepHarness bare;
    private StepHarness installed;

    private static KubeOneCluster cluster(String version) {
        return MachinesOnSimulatedHostsTest.with(ExampleCluster.named("demo", version, 2), 1, "pool-a");
    }

    @ParameterizedTest
    @EnumSource
    void thePlansAreUnchanged(RunKind kind) throws IOException {
        bare = new StepHarness(directory.resolve("bare"));
        installed = new StepHarness(directory.resolve("installed")).after(OLD);
        installed.runAll(OLD, installed.plan(RunKind.INSTALL, OLD, ALL));

        for (var variant : variants(kind).entrySet()) {
            var file = Path.of("src/test/resources/golden", kind.verb() + variant.getKey() + ".txt");
            var plan = variant.getValue();
            assertThat(plan.blockers()).as(file.toString()).isEmpty();
            if (Boolean.getBoolean("golden.update")) {
                Files.createDirectories(file.getParent());
                Files.writeString(file, text(plan));
            }
            assertThat(file).hasContent(text(plan));
        }
    }

    /** Returns the plans by the suffix of their file. A new kind of run does not compile without a case here. */
    private Map<String, Plan> variants(RunKind kind) {
        return switch (kind) {
            case INSTALL ->
                Map.of(
                        "", bare.plan(kind, OLD, ALL),
                        "-prepare-only", bare.plan(kind, OLD, RunOptions.of(new PrepareOnly(true))));
            case UPGRADE ->
                Map.of(
                        "", installed.plan(kind, cluster("1.34.4"), ALL),
                        "-patch", installed.plan(kind, cluster("1.35.4"), PATCH),
                        "-four-releases", withoutMachines(kind, ExampleCluster.named("demo", "1.37.2", 2)));
            case APPLY ->
                Map.of(
                        "-join", afterReinstalling("cp-3"),
                        "-replace-all", replacing(OLD, ".*"),
                        "-upgrade-and-replace", replacing(cluster("1.34.4"), "w-1"),
                        "-endpoint",
                                withoutMachines(
                                        kind,
                                        STATIC.toBuilder()
                                                .apiEndpoint(ReplaceHostsTest.VIRTUAL_IP)
                                                .build()));
            case RECONCILE ->
                Map.of(
                        "", installed.plan(kind, CHANGED, ALL),
                        "-report", installed.plan(kind, CHANGED, RunOptions.NONE));
            case RESET -> Map.of("", installed.plan(kind, OLD, RunOptions.NONE));
            case PATCH -> Map.of("", installed.plan(kind, OLD, PATCH));
            case REBOOT -> Map.of("", installed.plan(kind, OLD, RunOptions.of(new RunKind.RebootOptions(false, 1))));
            case RENEW -> Map.of("", installed.plan(kind, OLD, RunOptions.of(new RunKind.RenewOptions(1))));
            case ROTATE ->
                Map.of(
                        "-ca", rotating(Credential.CA),
                        "-service-account-key", rotating(Credential.SERVICE_ACCOUNT_KEY));
            case ADOPT -> {
                OLD.hosts().forEach(host -> installed.fault(host.hostname(), "facts: {cluster.owner: \"\"}"));
                yield Map.of("", installed.plan(kind, OLD, RunOptions.NONE));
            }
            case RECOVER -> {
                installed.fault("cp-2", "unreachableUntil: " + Long.MAX_VALUE);
                var options = RunOptions.of(new RunKind.RecoverOptions("cp-1", 1));
                yield Map.of("", installed.plan(kind, OLD, options, ExampleData.survivors()));
            }
            case RESTORE ->
                Map.of(
                        "-in-place", installed.plan(kind, OLD, RESTORE, ExampleData.restorePoint(installed)),
                        "-on-new-hosts", bare.plan(kind, OLD, RESTORE, ExampleData.restorePointForNewHosts()));
        };
    }

    private record PrepareOnly(boolean prepareOnly) {}

    private Plan withoutMachines(RunKind kind, KubeOneCluster manifest) {
        var harness = new StepHarness(directory.resolve("static"));
        harness.runAll(STATIC, harness.plan(RunKind.INSTALL, STATIC, ALL));
        return harness.plan(kind, manifest, ALL);
    }

    private Plan replacing(KubeOneCluster manifest, String hosts) {
        return installed.plan(
                RunKind.APPLY,
                ExampleCluster.replacing(manifest, name -> name.matches(hosts)),
                ReplaceHostsTest.REMOVE);
    }

    private Plan rotating(Credential credential) {
        var options = new RunKind.RotateOptions(credential, RotationGoal.DROP, true, true, 1);
        return installed.plan(RunKind.ROTATE, OLD, RunOptions.of(options));
    }

    /** The cluster still has the host's Node. */
    private Plan afterReinstalling(String name) {
        var view = installed.view(RunKind.APPLY, OLD, ALL);
        var empty = bare.facts(RunKind.APPLY, OLD, ALL).host(name).orElseThrow();
        var hosts = view.facts().hosts().stream()
                .map(host -> host.host().equals(name) ? empty : host)
                .toList();
        return Planner.plan(
                RunKind.APPLY, view.seeing(view.facts().with(hosts, view.facts().api())));
    }

    private static String text(Plan plan) {
        var lines = new ArrayList<String>();
        for (var stage : plan.stages()) {
            lines.add(stage.title());
            for (var lane : stage.lanes()) {
                lines.add("  " + lane.title());
                lane.steps()
                        .forEach(step -> lines.add("    " + digest(step) + " " + step.id()
                                + (step.after().isEmpty() ? "" : " after " + step.after())));
            }
        }
        plan.findings().forEach(finding -> lines.add("found " + finding.id()));
        lines.add(plan.kept().size() + " steps up to date, whole plan " + digest(plan));
        return String.join("\n", lines) + "\n";
    }

    private static String digest(Record value) {
        return Sha256.hex(JSON.valueToTree(value).toString()).substring(0, 8);
    }
}
