package dev.kubeone.steps.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.ObservedCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BundledComponentsTest {
    private static final String OLD = "quay.io/calico/node:v3.0.0";

    private final ObservedCluster cluster = new ObservedCluster().with("clusterNetwork: {cni: {canal: {}}}");

    private static String earlier(String image) {
        return image.contains("/calico/") ? OLD : image;
    }

    @BeforeEach
    void runsCanal() {
        cluster.api = cluster.api.toBuilder().components(List.of("canal")).build();
    }

    private BundledComponents bundle(UnaryOperator<String> instead) {
        var view = cluster.view();
        var blob = Blob.of("0".repeat(64), 1);
        var images = NeededImages.of(view.desired(), release -> Optional.empty()).names().stream()
                .map(name -> new BundleContents.Image(instead.apply(name), "manifest", blob, Map.of()));
        return new BundledComponents(
                view, new BundleContents(List.of(), List.of(), List.of(), images.toList(), List.of()));
    }

    static Stream<Named<Consumer<ObservedCluster>>> changes() {
        return Stream.of(
                Named.of(
                        "release",
                        c -> c.api = c.api.toBuilder().version("1.33.4").build()),
                Named.of(
                        "endpoint",
                        c -> c.api =
                                c.api.toBuilder().endpoint("192.0.2.99:6443").build()),
                Named.of(
                        "kube-proxy",
                        c -> c.api =
                                c.api.withObjectDrift(Map.of("kube-proxy", List.of(Difference.because("its mode"))))),
                Named.of(
                        "pod subnet",
                        c -> c.change(
                                "cp-1",
                                state -> state.toBuilder()
                                        .podSubnet("10.244.0.0/17")
                                        .build())),
                Named.of(
                        "not installed",
                        c -> c.api = c.api.toBuilder().components(List.of()).build()));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aComponentIsHeldUnlessItMustChange(Consumer<ObservedCluster> change) {
        assertThat(bundle(BundledComponentsTest::earlier).held(Set.of(OLD)).reasons())
                .containsOnlyKeys("canal");

        change.accept(cluster);

        assertThat(bundle(BundledComponentsTest::earlier).held(Set.of(OLD)).reasons())
                .isEmpty();
    }

    @Test
    void itIsNotHeldIfTheHostsHaveAnotherVersionThanTheBundle() {
        var updated = NeededImages.of(cluster.view().desired(), release -> Optional.empty())
                .and(Stream.of(OLD));

        assertThat(bundle(BundledComponentsTest::earlier)
                        .held(Set.copyOf(updated.names()))
                        .reasons())
                .isEmpty();
        assertThat(bundle(BundledComponentsTest::earlier)
                        .held(Set.of("quay.io/calico/node:v3.1.0"))
                        .reasons())
                .isEmpty();
        assertThat(bundle(BundledComponentsTest::earlier).held(Set.of()).reasons())
                .isEmpty();
    }

    @Test
    void aRestoreUpdatesAComponentOnlyIfTheBundleHasTheNewVersionInstead() {
        assertThat(bundle(UnaryOperator.identity()).otherThan(Set.of(OLD))).containsExactly("canal");
        assertThat(bundle(BundledComponentsTest::earlier).otherThan(Set.of(OLD)))
                .isEmpty();
        assertThat(bundle(UnaryOperator.identity()).otherThan(Set.of("node:22")))
                .isEmpty();
    }
}
