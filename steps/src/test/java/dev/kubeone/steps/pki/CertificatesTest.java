package dev.kubeone.steps.pki;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.operation.reconcile.ReconcileOperation;
import dev.kubeone.steps.planner.Planner;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how a reconcile handles the certificates of a running cluster. */
class CertificatesTest {
    private static final int DAY = 86_400;

    private static UpgradeExample cluster() {
        return UpgradeExample.at("1.34.4").to("1.34.4");
    }

    private static List<PlannedStep> renewals(UpgradeExample cluster) {
        return steps(cluster).stream()
                .filter(step -> step.name().equals("RenewCertificates"))
                .toList();
    }

    private static List<PlannedStep> steps(UpgradeExample cluster) {
        return new ReconcileOperation()
                .outline(cluster.wanted().fixingAll()).stages().stream()
                        .flatMap(stage -> stage.lanes().stream())
                        .flatMap(lane -> lane.steps().stream())
                        .toList();
    }

    @Test
    void renewsAMonthBeforeExpiryOnEveryControlPlane() {
        assertThat(renewals(cluster().certificatesHold(31 * DAY))).isEmpty();

        var steps = renewals(cluster().certificatesHold(29 * DAY));

        assertThat(steps).extracting(PlannedStep::host).containsExactly("cp-1", "cp-2", "cp-3");
        assertThat(steps.get(0).reason()).contains("certificates expire in 29 days");
    }

    /** etcd members that distrust each other have no quorum, so a gate after the first renewal would never pass. */
    @Test
    void thoseThatHaveExpiredAreRenewedOnAllControlPlanesBeforeTheFirstGate() {
        assertThat(steps(cluster().certificatesHold(-5)))
                .extracting(step -> step.name() + " " + step.host())
                .startsWith(
                        "RenewExpiredCertificates cp-1",
                        "RenewExpiredCertificates cp-2",
                        "RenewExpiredCertificates cp-3",
                        "CheckControlPlane cp-3")
                .noneMatch(step -> step.startsWith("RenewCertificates"));
    }

    @Test
    void onlyAPlanThatEndsAnOutageOfTheApiWaitsForTheSystemWorkloads() {
        assertThat(steps(cluster().certificatesHold(-5).withoutApi()))
                .extracting(PlannedStep::name)
                .endsWith("AwaitSystemWorkloads");
        assertThat(steps(cluster().certificatesHold(29 * DAY)))
                .extracting(PlannedStep::name)
                .contains("CheckControlPlane")
                .doesNotContain("AwaitSystemWorkloads");
        var onlyReported = cluster().certificatesHold(-5).withoutApi().wanted();
        assertThat(new ReconcileOperation().outline(onlyReported).stages()).isEmpty();
    }

    /** Clients that trust the cluster CA reject this API server, so renewal must work without the API. */
    @Test
    void renewsCertificateOfOtherCaWithoutApi() {
        var seen = cluster().wanted();
        var other = CheckFact.of("pki.untrusted", "/etc/kubernetes/pki/apiserver.crt");
        var hosts = seen.facts().hosts().stream()
                .map(host -> host.host().equals("cp-2")
                        ? host.toBuilder().checks(List.of(other)).build()
                        : host)
                .toList();
        var silent = ApiFacts.NONE.toBuilder()
                .problem("the API server's certificate is not signed by the cluster CA → renew it")
                .build();
        var view = seen.seeing(new ClusterFacts(hosts, silent, FormerHosts.NONE));

        var plan = Planner.plan(RunKind.APPLY, view.fixingAll());

        assertThat(plan.blockers()).isEmpty();
        var steps = plan.steps().toList();
        assertThat(steps)
                .extracting(PlannedStep::id)
                .startsWith("cp-2/RenewExpiredCertificates", "cp-2/CheckControlPlane/RenewExpiredCertificates");
        assertThat(steps.get(0).reason())
                .isEqualTo("/etc/kubernetes/pki/apiserver.crt is not signed by the cluster CA");
        assertThat(new PkiGuards.CertificatesHold().blockers(view))
                .singleElement()
                .satisfies(blocker -> assertThat(blocker.sentence())
                        .startsWith("cp-2: /etc/kubernetes/pki/apiserver.crt is not signed by the cluster CA → renew"));
    }

    /** Operators often copy admin.conf over kubelet.conf when the kubelet's certificate has expired. */
    @Test
    void aKubeletThatIsAnAdminBecomesItsNodeAgainBeforeAnUpgrade() {
        var seen = cluster().wanted();
        var admin = CheckFact.of("pki.kubeletUser", "kubernetes-admin");
        var hosts = seen.facts().hosts().stream()
                .map(host -> host.host().equals("cp-2") || host.host().equals("w-1")
                        ? host.toBuilder().checks(List.of(admin)).build()
                        : host)
                .toList();
        var view = seen.seeing(new ClusterFacts(hosts, seen.facts().api(), FormerHosts.NONE));

        var steps = Planner.plan(RunKind.APPLY, view.fixingAll()).steps();

        assertThat(steps.filter(step -> step.name().startsWith("Renew")))
                .allSatisfy(
                        step -> assertThat(step.reason()).contains("kubelet.conf authenticates as kubernetes-admin"))
                .extracting(PlannedStep::id)
                .containsExactly("cp-2/RenewExpiredCertificates", "w-1/RenewKubeletCertificate");
        assertThat(new PkiGuards.CertificatesHold().blockers(view)).hasSize(2);
    }

    @Test
    void leavesRenewalToPendingUpgrade() {
        assertThat(renewals(UpgradeExample.at("1.33.13").to("1.34.4").certificatesHold(DAY)))
                .isEmpty();
    }

    @Test
    void aNameThatTheManifestGainedIsAdded() {
        var endpoint = cluster().wanted().manifest().apiEndpoint().host();

        assertThat(renewals(cluster().serverNames(endpoint, "demo.example.com", "localhost")))
                .isEmpty();
        assertThat(renewals(cluster().serverNames("localhost")).get(0).reason())
                .contains("the API server certificate is not valid for " + endpoint);
    }
}
