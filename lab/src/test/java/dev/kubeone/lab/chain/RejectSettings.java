package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

/** A setting that the kubelet or containerd rejects is rolled back on the first host. */
final class RejectSettings extends Scenario {
    @Override
    void run() {
        availability.expectOutage();
        assertRolledBack(
                "kubeletConfig: {extraConfig: {topologyManagerPolicy: wrong}}",
                "the kubelet did not start.*topologyManagerPolicy");
        assertRolledBack(ChangeSettings.FILES.formatted("[debug"), "containerd did not start");
        apply();
    }

    private void assertRolledBack(String change, String error) {
        var good = cluster.text();
        cluster.change(change);

        var refused = client("apply", "-y");

        cluster.use(good);
        assertThat(refused.mustExit(PARKED).output()).containsPattern(error).contains("restored");
        cancel();
        assertThat(onFirst("cat /etc/containerd/conf.d/debug.toml /etc/kubernetes/kubelet.conf.d/10-kubeone.conf"))
                .contains("warn")
                .doesNotContain("wrong");
    }
}
