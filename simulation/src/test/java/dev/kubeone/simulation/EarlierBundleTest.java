package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bundle that an earlier release has created has other images of Canal, and the cluster has other objects. */
class EarlierBundleTest {
    private static final String VERSION = "1.34.4";
    private static final String OLD = "quay.io/calico/node:v3.0.0";
    private static final RunOptions ALL = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));

    @TempDir
    private Path folder;

    private StepHarness harness;

    private static String earlier(String image) {
        return image.contains("/calico/") ? OLD : image;
    }

    @BeforeEach
    void createHosts() {
        harness = new StepHarness(folder.resolve("hosts"));
    }

    private static KubeOneCluster cluster(int workers, int mtu) {
        var manifest = ExampleCluster.named("demo", VERSION, workers);
        return manifest.toBuilder()
                .clusterNetwork(manifest.clusterNetwork().with(new Cni(new Cni.Canal(mtu), null, null, null, null)))
                .build();
    }

    private void install() throws IOException {
        var manifest = ExampleBundle.bundled(cluster(1, 1450), VERSION, "debian-bookworm", folder.resolve("first"));
        var steps = harness.plan(RunKind.INSTALL, manifest, ALL).steps();
        harness.runAll(manifest, steps.map(EarlierBundleTest::withEarlierImages).toList());
    }

    private static PlannedStep withEarlierImages(PlannedStep step) {
        var inputs = new HashMap<>(step.inputs());
        inputs.computeIfPresent("INDEX", (name, index) -> index.replaceAll("quay.io/calico/[^\"]+", OLD));
        return step.toBuilder().inputs(inputs).build();
    }

    private Plan apply(KubeOneCluster manifest, UnaryOperator<String> instead) throws IOException {
        var bundled = ExampleBundle.bundled(manifest, VERSION, "debian-bookworm", folder.resolve("second"), instead);
        return harness.plan(RunKind.APPLY, bundled, ALL);
    }

    private static void assertRefused(Plan plan) {
        assertThat(plan.blockers()).anyMatch(blocker -> blocker.why().startsWith("the bundle lacks quay.io/calico/"));
    }

    @Test
    void aHostJoinsWithTheBundlesImagesAndTheUpdateIsReported() throws IOException {
        install();

        var plan = apply(cluster(2, 1400), EarlierBundleTest::earlier);

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.what()).startsWith("canal is not updated, because the bundle lacks quay.io/calico/");
            assertThat(finding.next()).contains("bundle create");
        });
        assertThat(plan.steps().map(PlannedStep::subject)).doesNotContain(Subject.component("canal"));
        assertThat(plan.steps().map(PlannedStep::name)).doesNotContain("PruneBundle");
        assertThat(plan.steps().filter(step -> step.id().matches("w-2/(Push|Pull)Images")))
                .extracting(step -> step.inputs().toString().replace(OLD, "the old one"))
                .hasSize(2)
                .anyMatch(inputs -> inputs.contains("the old one"))
                .noneMatch(inputs -> inputs.contains("/calico/"));
    }

    @Test
    void anInstallIsRefused() throws IOException {
        assertRefused(apply(cluster(1, 1450), EarlierBundleTest::earlier));
    }

    @Test
    void anUpgradeIsRefused() throws IOException {
        install();

        assertRefused(apply(
                cluster(1, 1450).toBuilder().versions(new Versions("1.35.4")).build(), EarlierBundleTest::earlier));
    }

    @Test
    void aBundleWithoutAnyVersionOfTheComponentIsRefused() throws IOException {
        install();

        assertRefused(apply(cluster(2, 1450), image -> image.replace("/calico/", "/other/")));
    }
}
