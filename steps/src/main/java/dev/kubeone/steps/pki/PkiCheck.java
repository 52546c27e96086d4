package dev.kubeone.steps.pki;

import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.check.Collected;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.scripts.Uses;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The host's keys and certificates, read from their files. */
@Uses({"pki/certificates.sh", "kubelet/static-pods.sh"})
public final class PkiCheck extends HostCheck<PkiCheck.Facts> {
    public static final PkiCheck PKI = new PkiCheck();

    /**
     * @param untrusted control plane certificates that are not signed by the cluster's CAs
     * @param kubeletUser the user in kubelet.conf, if that is not the node
     * @param replacedTokenKey the API server's service account key, if the tokens of pods were signed with another one
     * @param absentCaKeys on a control plane; an external CA has no key on the hosts
     * @param credentialPods the manifests of the user's static pods that mount kubeconfigs or certificates
     */
    public record Facts(
            List<MissingKey> missingKeys,
            List<String> untrusted,
            Optional<String> kubeletUser,
            Optional<String> replacedTokenKey,
            Optional<Rotation> rotation,
            List<String> absentCaKeys,
            boolean embeddedKubeletCertificate,
            List<String> credentialPods) {}

    /** What a control plane has recorded about a rotation; see {@link OpenRotation}. */
    public record Rotation(String credential, String state) {}

    /** A CA or service account file that a static pod refers to. */
    public record MissingKey(String path, String pod) {}

    private PkiCheck() {
        super("pki", "certificates", Facts.class, 30);
        guard(
                Scope.CONFIGURE,
                new PkiGuards.AdminCredentials(),
                HostGuard.of(
                        "AuthorityKeys", (view, host) -> missingKey(view, host).or(() -> externalCa(view, host))),
                new PkiGuards.RotationPending());
    }

    @Override
    public void interpret(Collected collected) {
        new PkiReading(collected).read();
    }

    /** A running component does not notice that its key is gone, but cannot restart. */
    private Optional<Problem> missingKey(ClusterView view, HostView host) {
        return of(host).missingKeys().stream()
                .findFirst()
                .map(key -> new Problem(
                        key.path() + " is missing, and " + key.pod() + " cannot restart without it",
                        view.controlPlanes().size() == 1
                                ? "restore it from a backup"
                                : "restore it from another control plane or from a backup"));
    }

    private Optional<Problem> externalCa(ClusterView view, HostView host) {
        return of(host).absentCaKeys().stream()
                .findFirst()
                .filter(key -> Ownership.isForeign(view))
                .map(key -> new Problem(
                        key
                                + " is missing; without the keys of its CAs, a cluster gets no backups, kubelet certificates or new control planes",
                        "copy the keys to every control plane; a cluster with an external CA cannot be adopted"));
    }

    /** Names the user's static pods that restart when the credentials of these hosts change. */
    public Stream<String> restartedPods(List<HostView> hosts) {
        return hosts.stream()
                .flatMap(host -> of(host).credentialPods().stream()
                        .map(path -> host.name() + ": the static pod in " + path
                                + " mounts credentials from /etc/kubernetes and is restarted when they change"));
    }

    Stream<String> untrusted(HostView host) {
        return of(host).untrusted().stream().map(path -> path + " is not signed by the cluster CA");
    }

    Stream<String> otherUser(HostView host) {
        return of(host).kubeletUser().stream()
                .map(user -> "/etc/kubernetes/kubelet.conf authenticates as " + user
                        + " instead of the node, so an upgrade would not find its node");
    }

    @Override
    public void findings(ClusterView view, HostView host, BiConsumer<String, Problem> report) {
        of(host).replacedTokenKey()
                .ifPresent(key -> report.accept(
                        "tokens",
                        new Problem(
                                "the API server rejects service account tokens because they were not signed with "
                                        + key,
                                "restore the previous sa.key and sa.pub on every control plane and restart its kube-apiserver and"
                                        + " kube-controller-manager; if they are lost, delete all pods that use the API, starting with"
                                        + " kube-system")));
        var ca = host.facts().cluster().caHash();
        var rotation = OpenRotation.of(view).filter(open -> open.state().interrupted());
        if (rotation.isPresent() && OpenRotation.recordedOn(view).indexOf(host) == 0) {
            report.accept(
                    "rotation",
                    new Problem(rotation.get().sentence(), rotation.get().next()));
        }
        if (host.member()
                && rotation.isEmpty()
                && view.firstControlPlane()
                        .filter(first -> !first.facts().cluster().caHash().equals(ca))
                        .isPresent()) {
            report.accept(
                    "authority",
                    new Problem(
                            "its /etc/kubernetes/pki/ca.crt is not the cluster CA, so the kubelet rejects the API servers, and logs,"
                                    + " exec and metrics for its pods fail",
                            "copy that file from a control plane, then run systemctl restart kubelet"));
        }
    }
}
