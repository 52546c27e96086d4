package dev.kubeone.steps.pki;

import static dev.kubeone.steps.pki.PkiCheck.PKI;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that all certificates are signed by the cluster CA and stay valid during the upgrade, which renews them. */
public final class CertificatesHold extends HostGuard {
    private static final String NEXT = "renew it first: kubeone-client certificates renew -m FILE";
    private static final long NEEDED_SECONDS = 6 * 3600;

    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var invalid = Stream.concat(PKI.untrusted(host), PKI.otherUser(host)).findFirst();
        if (invalid.isPresent()) {
            return Problem.of(invalid.get(), NEXT);
        }
        var seconds = host.facts().components().certificatesHoldSeconds();
        if (seconds > NEEDED_SECONDS) {
            return Optional.empty();
        }
        return Problem.of(
                seconds <= 0
                        ? "a control plane certificate has expired"
                        : "a control plane certificate expires in " + seconds / 60 + " min",
                NEXT);
    }
}
