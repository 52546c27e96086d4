package dev.kubeone.steps.encryption;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;

/**
 * Encryption of secrets is switched at the right time: an API server that loses the key cannot read what is in etcd, and
 * one that has it must not write before the others can read.
 */
public final class EncryptionSwitch implements Guard {
    private final boolean upgrade;

    /** @param upgrade whether API servers are about to be replaced one by one */
    public EncryptionSwitch(boolean upgrade) {
        this.upgrade = upgrade;
    }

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
                    "secrets are not encrypted in etcd yet, and an upgrade cannot enable that",
                    "run apply at the current version first, then upgrade"));
        }
        return List.of();
    }

    /** Whoever gets a new API server meanwhile has no key, and secrets are still encrypted. */
    private List<Blocker> off(ClusterView view, List<HostView> seen) {
        if (seen.stream()
                .anyMatch(host -> host.facts().components().encryption().equals("given"))) {
            return List.of(
                    blocker(
                            "",
                            "secrets are encrypted as your own configuration says, and the manifest no longer enables that",
                            "set features.encryptionProviders.enable: true; what was encrypted with your keys is yours to rewrite"));
        }
        var moves = upgrade
                || seen.stream().anyMatch(host -> !host.facts().components().allAt(view.version()));
        return moves || seen.size() < view.controlPlanes().size()
                ? List.of(blocker(
                        "",
                        "secrets are encrypted in etcd, and neither an upgrade nor a joining control plane can disable that",
                        "run apply at the current version and with the current control planes first"))
                : List.of();
    }

    private static boolean encrypts(HostView host) {
        return host.facts().components().apiServerFlags().containsKey(Encryption.FLAG);
    }
}
