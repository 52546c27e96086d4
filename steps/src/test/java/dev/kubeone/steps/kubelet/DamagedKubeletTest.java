package dev.kubeone.steps.kubelet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.ObservedCluster;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What an apply plans for a worker node whose kubelet has damaged files, as after a power failure. */
class DamagedKubeletTest {
    private static final String STOPPED = "the kubelet is not running";

    private final ObservedCluster cluster = new ObservedCluster();

    @BeforeEach
    void theKubeletIsEnabled() {
        var host = cluster.host("w-1");
        var units = List.of("containerd", "kubelet");
        var installed = new HostFacts.Software("2.1.5", "1.34.4", "1.34.4", "1.34.4", true, List.of(), units, units);
        cluster.put(host.toBuilder().software(installed).build());
    }

    @Test
    void aKubeletThatKeepsExitingIsReportedWithItsLastError() {
        assertThat(reasons("InstallKubernetes")).noneMatch(reason -> reason.contains(STOPPED));

        cluster.add("w-1", CheckFact.of("kubelet.failure", "delete the CPU manager checkpoint file"));

        assertThat(reasons("InstallKubernetes"))
                .singleElement()
                .asString()
                .contains(STOPPED + ": delete the CPU manager checkpoint file");
    }

    /** Starting the kubelet first would fail, and the run would never reach the renewal. */
    @Test
    void aKubeletWithoutItsCertificateIsBootstrappedInsteadOfStarted() {
        cluster.add("w-1", CheckFact.of("kubelet.failure", "unable to load the client certificate"));
        cluster.change("w-1", state -> state.toBuilder().expired(true).build());

        assertThat(reasons("RenewKubeletCertificate"))
                .containsExactly("the kubelet client certificate has expired or is missing");
        assertThat(reasons("InstallKubernetes")).noneMatch(reason -> reason.contains(STOPPED));
    }

    @Test
    void anEmbeddedCertificateIsReplacedWithOneThatRotates() {
        assertThat(reasons("RenewKubeletCertificate")).isEmpty();

        cluster.add("w-1", CheckFact.of("pki.embeddedKubeletCertificate"));

        assertThat(reasons("RenewKubeletCertificate"))
                .singleElement()
                .asString()
                .contains("kubelet.conf embeds a client certificate");
    }

    private List<String> reasons(String step) {
        var plan = cluster.plan(RunKind.APPLY);
        assertThat(plan.blockers()).isEmpty();
        return plan.steps()
                .filter(planned -> planned.id().equals("w-1/" + step))
                .map(PlannedStep::reason)
                .toList();
    }
}
