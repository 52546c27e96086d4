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
 * The second phase of enabling encryption on a running cluster. API servers start to write encrypted Secrets only after
 * all of them can read them. The last one rewrites the existing Secrets.
 */
@Does("encrypt secrets in etcd")
@Uses({"encryption/encryption.sh", "controlplane/api-server.sh", "kubelet/respawn.sh"})
public final class EncryptSecrets implements HostScript<EncryptSecrets.Inputs> {
    /**
     * @param last whether this is the last control plane to switch
     */
    public record Inputs(Encryption.Inputs encryption, boolean last) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var due = view.controlPlanesLeaderFirst().stream()
                .filter(each -> due(view, each))
                .toList();
        if (!due.contains(host) || !view.controlPlanes().stream().allMatch(EncryptSecrets::ready)) {
            return Optional.empty();
        }
        var last = due.get(due.size() - 1).equals(host);
        return Need.of(
                        this,
                        host,
                        last ? "existing secrets are not encrypted" : "the API server writes secrets unencrypted")
                .inputs(new Inputs(Encryption.inputs(view.manifest()), last))
                .timeoutSeconds(900)
                .attempts(3)
                .mayInterrupt()
                .planned();
    }

    private static boolean ready(HostView host) {
        return host.member() && !host.facts().components().apiServerFlags().isEmpty();
    }

    private static boolean due(ClusterView view, HostView host) {
        var components = host.facts().components();
        return Encryption.wanted(view.manifest())
                && (components.encryption().equals(Encryption.SWITCHING)
                        || !components.apiServerFlags().containsKey(Encryption.FLAG));
    }
}
