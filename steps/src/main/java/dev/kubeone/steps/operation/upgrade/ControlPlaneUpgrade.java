package dev.kubeone.steps.operation.upgrade;

import dev.kubeone.model.manifest.UpgradePolicy;
import dev.kubeone.steps.etcd.storage.MemberScripts;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.scripts.Script;

/** What the steps that upgrade a control plane have in common. */
final class ControlPlaneUpgrade {
    private ControlPlaneUpgrade() {}

    /**
     * Whether a host's static pods are replaced together instead of one at a time by kubeadm. That needs another control
     * plane to serve the API meanwhile.
     */
    static boolean fast(ClusterView view) {
        return view.controlPlanes().size() > 1
                && view.manifest().upgrade().controlPlane().equals(UpgradePolicy.FAST);
    }

    static Script script(Class<?> step) {
        return MemberScripts.checking(Script.of(step))
                .with(
                        "encryption/encryption.sh",
                        "controlplane/health.sh",
                        "kubeadm/render.sh",
                        "kubeadm/patches.sh",
                        "kubelet/kubeadm-flags.sh",
                        "kubelet/respawn.sh",
                        "operation/upgrade/prepare-etcd.sh")
                .with("operation/upgrade/upgrade.sh", "operation/upgrade/render-pods.sh")
                .with("operation/upgrade/roll-back.sh", "operation/upgrade/replace-pods.sh");
    }
}
