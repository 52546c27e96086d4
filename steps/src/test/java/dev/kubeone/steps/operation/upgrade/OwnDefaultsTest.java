package dev.kubeone.steps.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.SafetyFacts;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.kubeadm.KubeadmSettings;
import dev.kubeone.steps.planner.Planner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An upgrade never reports a default of this or an earlier build as a setting of the user. */
class OwnDefaultsTest {
    /** For each released build, the cluster's and the kubelet's document of its golden file kubeadm-init.yaml. */
    private static final Path RELEASED = Path.of("src/test/resources/released-defaults");

    static Stream<Arguments> consecutiveReleases() {
        var releases = KubernetesReleases.bundled().releases();
        return IntStream.range(1, releases.size())
                .mapToObj(n -> Arguments.of(
                        releases.get(n - 1).newest(), releases.get(n).newest()));
    }

    @ParameterizedTest
    @MethodSource("consecutiveReleases")
    void theDefaultsOfThisBuildAreNotReported(String from, String to) {
        assertThat(messages(from, to, installed(from))).isEqualTo(messages(from, to, ""));
    }

    @ParameterizedTest
    @MethodSource("consecutiveReleases")
    void theDefaultsOfReleasedBuildsAreNotReported(String from, String to) throws IOException {
        try (var files = Files.list(RELEASED)) {
            assertThat(files.toList())
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(messages(from, to, Files.readString(file)))
                            .isEqualTo(messages(from, to, "")));
        }
    }

    @ParameterizedTest
    @MethodSource("consecutiveReleases")
    void aValueThatWasChangedByHandIsReported(String from, String to) {
        assertThat(messages(from, to, installed(from).replace("240m", "5m")))
                .anyMatch(message -> message.matches(".*manifest: etcd.local.extraArgs: [a-z-]*corrupt-check-time;.*"));
    }

    private static String installed(String version) {
        var view = UpgradeExample.at(version).to(version).wanted();
        return new KubeadmConfig(view).init(view.controlPlanes().get(0));
    }

    /** Returns the blockers and warnings of the upgrade of a cluster whose ConfigMaps have these documents. */
    private static List<String> messages(String from, String to, String documents) {
        var settings = KubeadmSettings.of(
                document(documents, "ClusterConfiguration"), document(documents, "KubeletConfiguration"));
        var safety = new SafetyFacts(
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                settings,
                "",
                Map.of(),
                SafetyFacts.Contents.NONE);
        var view = UpgradeExample.at(from).to(to).wanted();
        var facts = new ClusterFacts(view.facts().hosts(), view.facts().api().with(safety), FormerHosts.NONE);
        var plan = Planner.plan(RunKind.UPGRADE, view.seeing(facts));
        return Stream.concat(plan.blockers().stream().map(Blocker::sentence), plan.warnings().stream())
                .toList();
    }

    private static String document(String documents, String kind) {
        return Stream.of(documents.split("---\n"))
                .filter(document -> document.contains("kind: " + kind))
                .findFirst()
                .orElse("");
    }
}
