package dev.kubeone.steps.pki;

import static dev.kubeone.steps.pki.PkiCheck.PKI;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the cluster's CAs, certificates and credentials. */
public final class PkiGuards {
    private PkiGuards() {}

    /** Blocks the signing of certificates if a CA is external. */
    public static final class CaKeysPresent extends HostGuard {
        @Override
        protected Optional<Problem> check(ClusterView view, HostView host) {
            return PkiCheck.PKI.of(host).absentCaKeys().stream()
                    .findFirst()
                    .map(
                            path -> new Problem(
                                    path + " is missing, so certificates cannot be signed on this host",
                                    "restore it from another control plane; with an external CA, issue the certificates there"));
        }
    }

    /** Checks that all certificates are signed by the cluster CA and stay valid during the upgrade, which renews them. */
    public static final class CertificatesHold extends HostGuard {
        private static final String NEXT = "renew it first: kubeone-client certificates renew -m FILE";
        private static final long NEEDED_SECONDS = 6 * 3600;

        @Override
        protected Optional<Problem> check(ClusterView view, HostView host) {
            var invalid =
                    Stream.concat(PKI.untrusted(host), PKI.otherUser(host)).findFirst();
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

    /**
     * Checks that a control plane has admin.conf, which is used to access the API. Users sometimes move the file instead of
     * copying it.
     */
    public static final class AdminCredentials implements Guard {
        @Override
        public List<Blocker> blockers(ClusterView view) {
            return missing(view)
                    ? List.of(blocker(
                            "",
                            "/etc/kubernetes/admin.conf is missing on all control planes and is required to access the API",
                            "restore it, or create it on the first control plane: kubeadm init phase kubeconfig admin"
                                    + " --config /etc/kubernetes/kubeone/kubeadm.yaml"))
                    : List.of();
        }

        /** Whether there are fully installed control planes and none of them has admin.conf. */
        public static boolean missing(ClusterView view) {
            var servers = view.controlPlanes().stream()
                    .filter(host -> host.facts().cluster().complete()
                            && host.facts().cluster().staticPods().contains("kube-apiserver"))
                    .toList();
            return !servers.isEmpty() && servers.stream().noneMatch(AdminCredentials::has);
        }

        private static boolean has(HostView host) {
            return host.facts().cluster().adminConf();
        }
    }

    /** Blocks an upgrade during a CA rotation: the controller manager that kubeadm deploys cannot sign with a CA bundle. */
    public static final class NoCaRotation implements Guard {
        @Override
        public List<Blocker> blockers(ClusterView view) {
            return OpenRotation.of(view).filter(open -> open.credential() == Credential.CA).stream()
                    .map(open -> blocker("", open.sentence() + ", and must finish before an upgrade", open.next()))
                    .toList();
        }
    }

    /** Reports a rotation that waits between two phases. It is not drift, and may last for days. */
    static final class RotationPending implements Guard {
        /** A custom configuration would replace the file that has both keys. */
        @Override
        public List<Blocker> blockers(ClusterView view) {
            var custom = view.manifest().features().encryptionProviders().customEncryptionConfiguration();
            return OpenRotation.of(view)
                    .filter(open -> open.credential() == Credential.ENCRYPTION_KEY && !custom.isEmpty())
                    .stream()
                    .map(open -> blocker(
                            "",
                            open.sentence() + ", but the manifest has a customEncryptionConfiguration",
                            "remove that field until the rotation has finished"))
                    .toList();
        }

        @Override
        public List<String> warnings(ClusterView view) {
            return OpenRotation.of(view).filter(open -> !open.state().interrupted()).stream()
                    .map(open -> open.sentence() + "; " + open.next())
                    .toList();
        }
    }
}
