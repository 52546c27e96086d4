package dev.kubeone.steps.rotation;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes one control plane use a set of the rotation's files. Every host accepts what the previous and the next set sign. */
@Does("install the keys of a rotation")
@Uses({
    "rotation/rotation.sh",
    "pki/bundle.sh",
    "pki/certificates.sh",
    "controlplane/health.sh",
    "kubelet/static-pods.sh",
    "etcd/etcd.sh",
    "etcd/leadership.sh",
    "kubelet/respawn.sh",
    "pki/user-pods.sh",
    "controlplane/heartbeats.sh",
    "controlplane/restart.sh"
})
public final class InstallKeys implements ScriptStep<InstallKeys.Inputs> {
    /**
     * A controller manager that survives the restarts of its API server has stale caches, and marks healthy nodes as not
     * Ready. It is therefore restarted too.
     */
    private static final List<String> ALWAYS = List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler");

    public record Inputs(String keySet, List<String> components, String kubeadmConfig) {}

    /** @param trustChanges false if only the credential that signs changes */
    public Optional<PlannedStep> planned(
            ClusterView view, HostView host, Credential credential, KeySet keys, boolean trustChanges) {
        // etcd reads its own certificates for each connection, but its CAs only at startup.
        var components = credential == Credential.CA && trustChanges
                ? Stream.concat(Stream.of("etcd"), ALWAYS.stream()).toList()
                : ALWAYS;
        return Need.of(this, host, "restarts " + String.join(", ", components) + " and the kubelet")
                .title("accept " + keys.text(credential))
                .inputs(new Inputs(keys.word(), components, new KubeadmConfig(view).upgrade(host)))
                .timeoutSeconds(900)
                .attempts(3)
                .mayInterrupt()
                .planned();
    }
}
