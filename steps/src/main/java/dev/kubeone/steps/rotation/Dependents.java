package dev.kubeone.steps.rotation;

import dev.kubeone.hosts.HostSession;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.kubernetes.CredentialUsers;
import dev.kubeone.steps.kubernetes.CredentialUsers.TokenPod;
import dev.kubeone.steps.plan.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What in the cluster would stop working after the next step of a rotation.
 *
 * @param problem why the step should wait; empty if nothing depends on the credential that it stops using
 */
public record Dependents(Optional<Problem> problem) {
    /** A kubelet replaces a token at 80 % of its life, and at the latest after a day. */
    private static final Duration LONGEST_TOKEN_AGE = Duration.ofHours(24);

    private static final int SHOWN = 40;

    /** The steps of a rotation that take something away. */
    public enum Before {
        /** API servers present certificates of the new CA. */
        CA_SWITCH,
        /** A CA is no longer accepted. */
        CA_REMOVAL,
        /** A service account key is no longer accepted. */
        KEY_REMOVAL
    }

    /**
     * Reads the cluster.
     *
     * @param hosts the nodes that the rotation updates over SSH
     * @param restarts whether the run restarts all workloads first
     */
    public static Dependents read(
            Function<HostConfig, HostSession> sessions,
            List<HostConfig> controlPlanes,
            CredentialUsers users,
            Before step,
            List<String> hosts,
            boolean restarts) {
        return of(CredentialFacts.read(sessions, controlPlanes), users, step, hosts, restarts);
    }

    static Dependents of(
            CredentialFacts signer, CredentialUsers users, Before step, List<String> hosts, boolean restarts) {
        return switch (step) {
            case CA_SWITCH ->
                found(
                        "were started before the new CA was published, and may not trust it",
                        "restart the workloads, or pass --restart-workloads; replace the nodes, or add them to the manifest",
                        users.pods().stream()
                                .filter(pod -> pod.created().isBefore(signer.published()))
                                .filter(pod -> !restarts || pod.workload().isEmpty())
                                .map(TokenPod::owner),
                        oldNodes(signer, users, hosts));
            case CA_REMOVAL ->
                found(
                        "use the CA that is removed",
                        "replace the nodes, or add them to the manifest; replace the webhooks' certificates and caBundle",
                        oldNodes(signer, users, hosts),
                        users.caBundles().entrySet().stream()
                                .filter(entry -> signer.oldCas().stream()
                                        .anyMatch(entry.getValue().replaceAll("\\s", "")::contains))
                                .map(Map.Entry::getKey));
            case KEY_REMOVAL ->
                found(
                        "have tokens of the key that is removed",
                        "recreate the Secrets and give their users the new tokens; restart the workloads, or wait for their"
                                + " tokens to be refreshed",
                        users.tokenSecrets().entrySet().stream()
                                .filter(entry -> !entry.getValue().equals(signer.tokenKey()))
                                .map(entry -> "Secret " + entry.getKey()),
                        users.pods().stream()
                                .filter(pod -> !hosts.contains(pod.node()) && mayHaveOldToken(pod, signer))
                                .map(TokenPod::owner));
        };
    }

    private static Stream<String> oldNodes(CredentialFacts signer, CredentialUsers users, List<String> hosts) {
        return users.nodes().entrySet().stream()
                .filter(node ->
                        !hosts.contains(node.getKey()) && node.getValue().isBefore(signer.published()))
                .map(node -> "Node " + node.getKey());
    }

    private static boolean mayHaveOldToken(TokenPod pod, CredentialFacts signer) {
        var age = pod.tokenLife().compareTo(LONGEST_TOKEN_AGE) < 0 ? pod.tokenLife() : LONGEST_TOKEN_AGE;
        return pod.created().isBefore(signer.published())
                && signer.now().isBefore(signer.published().plus(age));
    }

    private static Dependents found(String what, String next, Stream<String> some, Stream<String> more) {
        var names = Stream.concat(some, more).distinct().sorted().toList();
        var shown = String.join(", ", names.subList(0, Math.min(SHOWN, names.size())))
                + (names.size() > SHOWN ? " and " + (names.size() - SHOWN) + " more" : "");
        return new Dependents(
                names.isEmpty() ? Optional.empty() : Problem.of("these objects " + what + ": " + shown, next));
    }
}
