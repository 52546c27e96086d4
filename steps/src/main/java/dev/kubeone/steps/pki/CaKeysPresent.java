package dev.kubeone.steps.pki;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;

/** Blocks the signing of certificates if a CA is external. */
public final class CaKeysPresent extends HostGuard {
    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        return PkiCheck.PKI.of(host).absentCaKeys().stream()
                .findFirst()
                .map(path -> new Problem(
                        path + " is missing, so certificates cannot be signed on this host",
                        "restore it from another control plane; with an external CA, issue the certificates there"));
    }
}
