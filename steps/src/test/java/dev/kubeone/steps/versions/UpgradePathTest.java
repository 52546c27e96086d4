package dev.kubeone.steps.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.UpgradeExample;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class UpgradePathTest {
    @Test
    void aPatchOrTheNextMinorIsOneHop() {
        assertThat(path(UpgradeExample.at("1.34.1"))).isEqualTo("1.34.4*");
        assertThat(path(UpgradeExample.at("1.33.13"))).isEqualTo("1.34.4*");
        assertThat(path(UpgradeExample.at("1.34.4"))).isEqualTo("1.34.4*");
    }

    @Test
    void everyMinorOnTheWayIsPassedThroughAndKubeletsMoveOnceAtTheEnd() {
        assertThat(path(UpgradeExample.at("1.33.13").to("1.35.0"))).isEqualTo("1.34.4 1.35.0*");
        assertThat(path(UpgradeExample.at("1.33.13").to("1.36.3"))).isEqualTo("1.34.4 1.35.4 1.36.3*");
    }

    @Test
    void kubeletsMoveEarlierWhereTheNextReleaseWouldLeaveOneTooFarBehind() {
        assertThat(path(UpgradeExample.at("1.33.13").kubelet("w-1", "1.32.5").to("1.36.3")))
                .isEqualTo("1.34.4 1.35.4* 1.36.3*");
        assertThat(path(UpgradeExample.at("1.33.13").kubelet("w-1", "1.31.5").to("1.36.3")))
                .isEqualTo("1.34.4* 1.35.4 1.36.3*");
    }

    @Test
    void theManifestMayNameAVersionOnTheWay() {
        assertThat(path(UpgradeExample.at("1.33.13").to("1.35.0", "1.34.2"))).isEqualTo("1.34.2 1.35.0*");
    }

    @Test
    void aVersionThatRunsOnTheWayIsNeverLeftForAnOlderOne() {
        assertThat(path(UpgradeExample.at("1.33.13")
                        .controlPlane("cp-1", "1.34.9")
                        .to("1.35.0")))
                .isEqualTo("1.34.9 1.35.0*");
    }

    @Test
    void inTheMiddleOfTheSecondHopOnlyThatIsLeft() {
        assertThat(path(UpgradeExample.at("1.33.13")
                        .controlPlane("cp-1", "1.35.0")
                        .controlPlane("cp-2", "1.34.4")
                        .controlPlane("cp-3", "1.34.4")
                        .to("1.35.0")))
                .isEqualTo("1.35.0*");
    }

    @Test
    void repeatsHopUnfinishedOnAnyHost() {
        assertThat(path(UpgradeExample.at("1.34.4").unfinished("cp-3", "1.34.4").to("1.35.0")))
                .isEqualTo("1.34.4 1.35.0*");
    }

    @Test
    void aReleaseOfWhichNoVersionIsKnownIsNamed() {
        var path = UpgradePath.of(UpgradeExample.at("1.29.2").wanted());
        assertThat(path.unknown()).containsExactly(30);
    }

    /** Returns the versions on the upgrade path, with an asterisk on those that also upgrade kubelets. */
    private static String path(UpgradeExample example) {
        return UpgradePath.of(example.wanted()).hops().stream()
                .map(hop -> hop.version() + (hop.movesKubelets() ? "*" : ""))
                .collect(Collectors.joining(" "));
    }
}
