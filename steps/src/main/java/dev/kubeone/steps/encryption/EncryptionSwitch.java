package dev.kubeone.steps.encryption;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;

/**
 * Blocks enabling or disabling encryption at an unsafe time. An API server without the key cannot read the data in
 * etcd, and one with the key must not encrypt before the others can decrypt.
 *
 * @param upgrade whether API servers are about to be replaced one by one
 */
public record EncryptionSwitch(boolean upgrade) implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var seen = view.controlPlanes().stream()
                .filter(host -> host.member()
                        && !host.facts().components().apiServerFlags().isEmpty())
                .toList();
        var without = seen.stream().filter(host -> !encrypts(host)).toList();
        if (!Encryption.wanted(view.manifest()) && without.size() < seen.size()) {
            return off(view, seen);
        }
        if (upgrade && Encryption.wanted(view.manifest()) && !without.isEmpty()) {
            return List.of(blocker(
                    without.get(0).name(),
                    "secrets are not encrypted in etcd yet, and an upgrade cannot enable encryption",
                    "run apply at the current version first, then upgrade"));
        }
        return List.of();
    }

    /**
     * An API server that is deployed while encryption is being disabled has no key, but Secrets are still encrypted.
     */
    private List<Blocker> off(ClusterView view, List<HostView> seen) {
        if (seen.stream()
                .anyMatch(host -> host.facts().components().encryption().equals("given"))) {
            return List.of(
                    blocker(
                            "",
                            "secrets are encrypted with a custom configuration, but the manifest disables encryption",
                            "set features.encryptionProviders.enable: true; secrets encrypted with your own keys must be rewritten manually"));
        }
        var moves = upgrade
                || seen.stream().anyMatch(host -> !host.facts().components().allAt(view.version()));
        return moves || seen.size() < view.controlPlanes().size()
                ? List.of(blocker(
                        "",
                        "secrets are encrypted in etcd, and encryption cannot be disabled during an upgrade or a control plane join",
                        "run apply at the current version and with the current control planes first"))
                : List.of();
    }

    private static boolean encrypts(HostView host) {
        return host.facts().components().apiServerFlags().containsKey(Encryption.FLAG);
    }
}
