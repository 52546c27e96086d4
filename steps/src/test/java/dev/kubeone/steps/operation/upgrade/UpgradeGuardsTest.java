package dev.kubeone.steps.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.Features.Toggle;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.disk.DiskCheck;
import dev.kubeone.steps.index.ClusterExists;
import dev.kubeone.steps.nodes.HostsAreNodes;
import dev.kubeone.steps.nodes.NodesReady;
import dev.kubeone.steps.pki.PkiGuards;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.versions.SkewPolicy;
import dev.kubeone.steps.versions.VersionGuards;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpgradeGuardsTest {
    @Test
    void aClusterOneMinorBehindPasses() {
        assertThat(found(UpgradeExample.at("1.33.13"))).isEmpty();
    }

    @Test
    void aClusterInTheMiddleOfAnUpgradePasses() {
        assertThat(found(UpgradeExample.at("1.33.13").controlPlane("cp-1", "1.34.4")))
                .isEmpty();
    }

    @Test
    void refusesPathThroughUnknownReleaseAndNamesServer() {
        assertThat(found(UpgradeExample.at("1.29.9")))
                .contains(
                        "cp-1: kube-apiserver on cp-1 (1.29.9) cannot be upgraded to 1.34.4: kubeadm cannot skip a minor release,"
                                + " and this build cannot upgrade to 1.30 → upgrade to 1.30 first, with kubeadm");
    }

    @Test
    void allowsSeveralMinorsAndReportsPath() {
        var example = UpgradeExample.at("1.33.13").to("1.36.3");
        assertThat(found(example)).isEmpty();
        assertThat(new SkewPolicy().warnings(example.wanted()))
                .containsExactly(
                        "the control plane is upgraded through 1.34.4, 1.35.4, 1.36.3; kubelets are upgraded to 1.36.3");
        assertThat(new SkewPolicy().warnings(UpgradeExample.at("1.33.13").wanted()))
                .isEmpty();
    }

    @Test
    void reportsUnmanagedNodeLeftBehindWithVersion() {
        assertThat(found(UpgradeExample.at("1.33.13")
                        .foreignWorker("md-1", "1.32.5")
                        .to("1.36.3")))
                .containsExactly("md-1: kubelet on md-1 (1.32.5) would be more than 3 minor releases older than the API"
                        + " servers at 1.36.3 → upgrade it first");
        assertThat(found(UpgradeExample.at("1.33.13")
                        .foreignWorker("md-1", "1.32.5")
                        .to("1.35.4")))
                .isEmpty();
    }

    @Test
    void whatIsNewerThanTheTargetIsNamed() {
        assertThat(found(UpgradeExample.at("1.34.4").controlPlane("cp-2", "1.34.9")))
                .containsExactly(
                        "cp-2: kube-apiserver is already at 1.34.9, but the manifest specifies 1.34.4 → Kubernetes cannot"
                                + " be downgraded; set versions.kubernetes to 1.34.9 or newer",
                        "cp-2: kube-controller-manager is already at 1.34.9, but the manifest specifies 1.34.4 → Kubernetes cannot"
                                + " be downgraded; set versions.kubernetes to 1.34.9 or newer",
                        "cp-2: kube-scheduler is already at 1.34.9, but the manifest specifies 1.34.4 → Kubernetes cannot be"
                                + " downgraded; set versions.kubernetes to 1.34.9 or newer");
    }

    @Test
    void aKubeletNewerThanAnApiServerIsNamedWithIt() {
        assertThat(found(UpgradeExample.at("1.33.13").kubelet("w-1", "1.34.4")))
                .containsExactly(
                        "w-1: kubelet on w-1 (1.34.4) is newer than kube-apiserver on cp-1 (1.33.13) → a kubelet must not be newer than an API server, but a package update upgrades one that is not held. Set versions.kubernetes: 1.33.13 in the manifest, run kubeone-client reconcile --fix"
                                + " packages -m FILE, then upgrade");
    }

    @Test
    void aKubeletFourMinorsBehindIsNamedWithTheNewestApiServer() {
        assertThat(found(UpgradeExample.at("1.33.13").kubelet("w-1", "1.29.1")))
                .containsExactly("w-1: kubelet on w-1 (1.29.1) is more than 3 minor releases older than kube-apiserver"
                        + " on cp-1 (1.33.13) → upgrade it first");
    }

    @Test
    void apiServersTwoMinorsApartAreNamed() {
        assertThat(found(UpgradeExample.at("1.34.4").controlPlane("cp-3", "1.32.9")))
                .anyMatch(sentence -> sentence.contains("are more than one minor release apart"));
    }

    @Test
    void hostsAndNodesThatDoNotMatchAreNamed() {
        assertThat(found(UpgradeExample.at("1.33.13").withoutNode("w-1").foreignControlPlane("old-cp")))
                .anyMatch(sentence -> sentence.startsWith("w-1: its Node object w-1 was deleted"))
                .anyMatch(sentence -> sentence.startsWith("old-cp: the control plane node is not in the manifest"));
    }

    @Test
    void aNodeThatIsNotReadyBlocksUnlessAnUpgradeLeftItSo() {
        assertThat(found(UpgradeExample.at("1.33.13").notReady("cp-2")))
                .singleElement()
                .satisfies(sentence -> assertThat(sentence).startsWith("cp-2: the node is not Ready"));
        assertThat(found(UpgradeExample.at("1.33.13").notReady("cp-2").unfinished("cp-2", "1.34.4")))
                .isEmpty();
    }

    @Test
    void expiringCertificatesBlock() {
        assertThat(found(UpgradeExample.at("1.33.13").certificatesHold(600)))
                .anyMatch(sentence -> sentence.contains("expires in 10 min"));
        assertThat(found(UpgradeExample.at("1.33.13").certificatesHold(86_400))).isEmpty();
    }

    @Test
    void unimplementedFieldsBlockUpgrade() {
        var features = Defaults.of(Features.class).toBuilder()
                .dynamicAuditLog(new Toggle(true))
                .build();
        var wanted = UpgradeExample.at("1.33.13").wants(features).wanted();

        assertThat(UpgradeOperation.guards(false).stream().flatMap(guard -> guard.blockers(wanted).stream()))
                .extracting(Blocker::guard)
                .contains("UnsupportedFields");
    }

    private static List<String> found(UpgradeExample example) {
        var wanted = example.wanted();
        return List.<Guard>of(
                        new ClusterExists(),
                        new HostsAreNodes(false),
                        new NodesReady(),
                        new VersionGuards.NoDowngrade(),
                        new SkewPolicy(),
                        DiskCheck.DISK.upgradeSpace(),
                        new PkiGuards.CertificatesHold())
                .stream()
                .flatMap(guard -> guard.blockers(wanted).stream())
                .map(Blocker::sentence)
                .toList();
    }
}
