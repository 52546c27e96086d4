package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.HostSelection;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A host is checked before a reboot, and before its node is uncordoned. */
class ReturnToServiceTest {
    private static final String RESOLVER = "check.dns: \"unusableServers\\t127.0.0.1\\t/etc/resolv.conf\"";

    private final KubeOneCluster cluster = ExampleCluster.named("demo", "1.33.13", 2);
    private StepHarness harness;
    private int requests;

    @BeforeEach
    void install(@TempDir Path directory) {
        harness = new StepHarness(directory);
        harness.runAll(cluster, harness.plan(RunKind.INSTALL, cluster, RunOptions.NONE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            software.enabled: containerd                 | kubelet would not start
            check.updates: "swapAtBoot\\t/swap.img"      | enables swap on /swap.img
            check.updates: "hostsTemplate\\thosts.tmpl"  | cloud-init replaces that file
            """)
    void aHostThatWouldNotReturnIsNotRebooted(String fact, String cause) {
        observed(fact);

        assertThat(reboot(false).blockers())
                .singleElement()
                .matches(blocker -> blocker.why().contains(cause));
        assertThat(reboot(true).blockers()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clock.ms: "1"                                              | the clock is
            software.active: kubelet                                   | containerd is not running
            check.disk: "incomplete\\tthe filesystems\\ttimed out"     | could not check the filesystems
            """)
    void aNewFaultOrAnUnknownStateStopsTheUncordon(String fact, String cause) {
        var plan = reboot(false);
        observed(fact);

        assertThatThrownBy(() -> harness.runAll(cluster, plan)).hasMessageContaining("uncordon the node: " + cause);
    }

    @Test
    void aFaultThatTheNodeAlreadyHadDoesNot() {
        observed(RESOLVER);

        harness.runAll(cluster, reboot(false));

        assertThat(drift()).isEmpty();
    }

    @Test
    void driftNamesTheCommandThatUncordonsTheNodeOnceItIsRepaired() {
        var plan = reboot(false);
        observed(RESOLVER);
        assertThatThrownBy(() -> harness.runAll(cluster, plan)).hasMessageContaining("/etc/resolv.conf");

        assertThat(drift())
                .extracting(Finding::next)
                .containsExactly("run kubeone-client reboot --if-required --hosts w-1 -m FILE");
        assertThatThrownBy(() -> harness.runAll(cluster, reboot(true))).hasMessageContaining("/etc/resolv.conf");
        observed("");
        harness.runAll(cluster, reboot(true));
        assertThat(drift()).isEmpty();
    }

    @Test
    void aFailingWorkloadGateDiagnosesTheNodeOfTheWorkloadEvenIfTheRunHasNotChangedIt() {
        var plan = reboot(false);
        harness.fault("cluster", "failing: {deployment kube-system/metrics-server: {text: w-2}}");
        harness.fault("w-2", "facts: {" + RESOLVER + "}");

        assertThatThrownBy(() -> harness.runNow(cluster, plan))
                .hasMessageContainingAll(
                        "metrics-server has 0 of 1 replicas available; found on w-2: ", "/etc/resolv.conf", "→ w-2: ");
    }

    private void observed(String fact) {
        harness.fault("w-1", "facts: {" + fact + "}");
    }

    private Plan reboot(boolean ifRequired) {
        var options = RunOptions.of(new RunKind.RebootOptions(ifRequired, ++requests));
        return harness.plan(RunKind.REBOOT, cluster, options.and(new HostSelection(List.of("w-1"), "")));
    }

    private List<Finding> drift() {
        return harness.plan(RunKind.RECONCILE, cluster, RunOptions.NONE).findings();
    }
}
