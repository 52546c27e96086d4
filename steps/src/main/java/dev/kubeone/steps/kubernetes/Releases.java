package dev.kubeone.steps.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.hosts.Redactor;
import dev.kubeone.hosts.Secret;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Helm releases of a cluster, as {@code helm list} shows them. */
public interface Releases {

    /** Describes the unfinished operation of another Helm client on the release, if there is one. */
    Optional<String> heldBy(String namespace, String name);

    /** The values of the deployed revision, if another Helm client wrote it. They may contain secrets. */
    Optional<JsonNode> unmanagedValues(String namespace, String name);

    /**
     * Starts to install or upgrade a release, taking over a revision that one of our runs left unfinished. A failed release
     * is not rolled back.
     *
     * @param digest stored with the release and returned by {@link dev.kubeone.model.facts.ApiFacts#releases()}
     */
    Operation apply(Release release, String digest, Transfers transfers, Caller caller);

    /**
     * Starts to uninstall a release, if it exists. Objects that belong to an addon stay, and user data is kept as described
     * in {@link ObjectSets}.
     */
    Operation uninstall(String namespace, String name, Set<String> deleteData, Caller caller);

    /** A running Helm operation. Closing it before it has finished stops it. */
    interface Operation extends AutoCloseable {
        /**
         * What Helm is waiting for, or empty once it has finished.
         *
         * @throws dev.kubeone.model.failure.OperatorException of a kind that is not retried if waiting cannot help
         */
        Optional<String> obstacle();

        /**
         * Completes the operation after Helm has finished.
         *
         * @throws dev.kubeone.model.failure.OperatorException if Helm failed; its kind states whether a retry can help
         */
        Result result();

        @Override
        void close();
    }

    /** An operation that has already finished. */
    record Finished(Result result) implements Operation {
        @Override
        public Optional<String> obstacle() {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }

    /** @param changed false if the release was already up to date */
    record Result(boolean changed, Pruned pruned) {}

    /**
     * The step that starts an operation.
     *
     * @param redactor removes the release's secrets from everything that is reported
     */
    record Caller(String run, String step, Redactor redactor) {}

    /**
     * Objects that may change their owner, named as in {@link dev.kubeone.model.facts.Leftover#object()}.
     *
     * @param adoptable removed from an addon; the release takes over those that its chart contains
     * @param wantedByAddons not deleted if the chart no longer contains them
     * @param deleteData deleted with their data if the chart no longer contains them
     */
    record Transfers(Set<String> adoptable, Set<String> wantedByAddons, Set<String> deleteData) {}

    /**
     * The desired state of a release.
     *
     * @param chart the name in the repository, or the URL of the packaged chart: {@code https://…}, {@code oci://…}
     * @param repository the repository URL, or ""
     * @param version the chart version, or "" for the latest
     * @param values YAML documents; later ones take precedence
     * @param waits whether all resources must become ready within the timeout
     * @param insecure whether to skip TLS verification of the repository
     * @param username the repository user, or empty
     */
    record Release(
            String namespace,
            String name,
            String chart,
            String repository,
            String version,
            List<String> values,
            boolean waits,
            Duration timeout,
            boolean insecure,
            Secret username,
            Secret password) {
        public Release {
            values = List.copyOf(values);
        }
    }
}
