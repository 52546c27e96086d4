package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.ControlPlane;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Draws a cluster, a change and a kind of run, and checks the rules that hold for every plan. */
class CombinedFeaturesTest {
    private static final String OLD = "1.34.4";
    private static final String NEXT = "1.35.4";
    private static final Pattern IMAGE = Pattern.compile("\"image\":\"([^\"]+)\"");
    private static final RunOptions ALL = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));
    private static final List<String> LEAVING = List.of("", "", "", "", "", "w-1", "cp-1", "cp-1|w-1");

    @TempDir
    private Path folder;

    private StepHarness harness;

    /** The images of the objects that either manifest renders, by the object's digest. */
    private final Map<String, List<String>> imagesOfObjects = new HashMap<>();

    static IntStream seeds() {
        return Seeds.upTo(500);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyPlanKeepsTheRules(int seed) throws IOException {
        var random = new Random(new Random(seed).nextLong());
        var leaving = LEAVING.get(random.nextInt(LEAVING.size()));
        var kind = leaving.isEmpty()
                ? List.of(RunKind.APPLY, RunKind.RECONCILE, RunKind.UPGRADE).get(random.nextInt(3))
                : RunKind.APPLY;
        var upgrades =
                kind == RunKind.UPGRADE || (kind == RunKind.APPLY && !leaving.contains("cp") && random.nextInt(3) == 0);
        var newSystem = leaving.equals("cp-1|w-1") && random.nextBoolean();
        var offline = random.nextInt(8) > 0;
        var fix = EnumSet.allOf(DriftKind.class);
        if (kind != RunKind.UPGRADE && !upgrades) {
            // Images depend on these two, so exactly one of them is fixed.
            var omitted = random.nextBoolean() ? DriftKind.addons : DriftKind.packages;
            var kept = omitted == DriftKind.addons ? DriftKind.packages : DriftKind.addons;
            fix.removeIf(each -> leaving.isEmpty() && each != kept && (each == omitted || random.nextBoolean()));
        }
        var options = kind == RunKind.APPLY
                ? RunOptions.of(new RunKind.ApplyOptions(fix, !leaving.isEmpty(), false))
                : ALL.withFix(fix);
        var metrics = random.nextInt(3) > 0;
        var virtualIp = random.nextInt(4) == 0;

        harness = new StepHarness(folder.resolve("hosts"));
        var before = cluster(OLD, metrics, virtualIp);
        before = offline ? ExampleBundle.bundled(before, OLD, "debian-bookworm", folder.resolve("first")) : before;
        run(RunKind.INSTALL, before, ALL);
        harness.after(before);

        var after = ExampleCluster.replacing(
                cluster(upgrades ? NEXT : OLD, metrics ^ (random.nextInt(4) > 0), virtualIp),
                name -> name.matches(leaving));
        if (newSystem) {
            after.hosts()
                    .forEach(
                            host -> harness.fault(host.hostname(), "facts: {os.versionId: '13', os.codename: trixie}"));
        }
        after = offline
                ? ExampleBundle.bundled(
                        after, OLD, newSystem ? "debian-trixie" : "debian-bookworm", folder.resolve("second"))
                : after;
        run(kind, after, options);
    }

    private void run(RunKind kind, KubeOneCluster manifest, RunOptions options) {
        var wanted = new HashMap<String, List<String>>();
        harness.view(kind, manifest, options).components().stream()
                .flatMap(set -> set.objects().stream())
                .forEach(object -> wanted.put(
                        new AppliedObject(object).digest(),
                        IMAGE.matcher(object.json())
                                .results()
                                .map(image -> image.group(1))
                                .toList()));
        imagesOfObjects.putAll(wanted);
        var plan = harness.plan(kind, manifest, options);
        var what = kind + " " + options.fix() + " of " + plan.hosts();
        assertThat(plan.blockers()).as(what).isEmpty();
        var reset = new HashSet<String>();
        plan.steps().forEach(step -> {
            if (!step.name().equals("RemoveNode")) {
                assertThat(reset)
                        .as("hosts that were reset before %s in %s", step.id(), what)
                        .doesNotContain(step.host());
            }
            if (step.name().equals("ResetHost")) {
                reset.add(step.host());
            }
            harness.runAll(manifest, List.of(step));
            // A host that joins is checked after the addons' update, and needs nothing that the update removes.
            assertNodesHaveTheirImages(
                    manifest,
                    node -> node.startsWith("new-") ? wanted : imagesOfObjects,
                    "after " + step.id() + " in " + what);
        });
        assertNodesHaveTheirImages(manifest, node -> imagesOfObjects, "after " + what);
        var next = harness.plan(kind, manifest, options);
        assertThat(next.blockers()).as(what).isEmpty();
        assertThat(next.steps().map(PlannedStep::id)).as("left by " + what).isEmpty();
    }

    private void assertNodesHaveTheirImages(
            KubeOneCluster manifest, Function<String, Map<String, List<String>>> objectsOfNode, String when) {
        if (!manifest.packageSources().bundled()) {
            return;
        }
        var cluster = harness.cluster("demo");
        var members = cluster.members();
        var applied = cluster.record().objects().values();
        for (var node : members) {
            var used = new HashSet<String>();
            applied.forEach(
                    digest -> used.addAll(objectsOfNode.apply(node.node()).getOrDefault(digest, List.of())));
            members.stream()
                    .filter(member -> member.model().controlPlane())
                    .forEach(member -> used.add(
                            "registry.k8s.io/kube-proxy:v" + member.model().controlPlaneVersion()));
            assertThat(node.model().stock().images().keySet())
                    .as("images of %s %s", node.node(), when)
                    .containsAll(used);
        }
    }

    private static KubeOneCluster cluster(String version, boolean metrics, boolean virtualIp) {
        var three = ExampleCluster.named("demo", version, 1);
        return three.toBuilder()
                .controlPlane(ControlPlane.of(three.controlPlane().hosts().subList(0, 1)))
                .features(three.features().toBuilder()
                        .metricsServer(new Features.MetricsServer(metrics))
                        .build())
                .apiEndpoint(virtualIp ? ReplaceHostsTest.VIRTUAL_IP : three.apiEndpoint())
                .build();
    }
}
