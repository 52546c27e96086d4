package dev.kubeone.steps.encryption;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.Optional;

/**
 * The first phase of disabling encryption. Each API server in turn starts to write Secrets unencrypted while it still
 * reads both forms, and the last one rewrites all Secrets. The key is removed only after that.
 */
@Does("decrypt secrets in etcd")
@Uses({"encryption/encryption.sh", "controlplane/api-server.sh", "kubelet/respawn.sh"})
public final class DecryptSecrets implements HostScript<DecryptSecrets.Inputs> {
    /**
     * @param last whether this is the last control plane to switch
     */
    public record Inputs(boolean last) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var due = view.controlPlanesLeaderFirst().stream()
                .filter(each -> due(view, each))
                .toList();
        if (!due.contains(host)) {
            return Optional.empty();
        }
        return Need.of(this, host, "the manifest disables encryption")
                .inputs(new Inputs(due.get(due.size() - 1).equals(host)))
                .timeoutSeconds(900)
                .attempts(3)
                .mayInterrupt()
                .planned();
    }

    private static boolean due(ClusterView view, HostView host) {
        var components = host.facts().components();
        return !Encryption.wanted(view.manifest())
                && host.member()
                && components.apiServerFlags().containsKey(Encryption.FLAG);
    }
}
