package dev.kubeone.activities.record;

import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.record.ClusterRecord;
import dev.kubeone.model.tracking.KnownCluster;
import dev.kubeone.model.tracking.LookupAnswer;
import dev.kubeone.model.tracking.LookupRequest;
import dev.kubeone.steps.record.ClusterHosts;
import dev.kubeone.workflows.history.EarlierManifests;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this worker knows about each cluster's name. Histories are read only for a name that the store does not have yet. */
public record KnownClusters(ClusterStore store, EarlierManifests histories, Hosts hosts) {
    private static final Logger LOG = LoggerFactory.getLogger(KnownClusters.class);

    /** @throws OperatorException if the store is unavailable */
    Optional<KnownCluster> stored(String cluster) {
        return store.read(ClusterStore.Kind.CLUSTER, cluster);
    }

    /** @throws OperatorException if the store is unavailable */
    KnownCluster find(String cluster) {
        return stored(cluster).orElseGet(() -> histories.of(cluster, false).known());
    }

    /** Returns the copy of the cluster's record. */
    public Optional<ClusterRecord> record(String cluster) {
        return stored(cluster).map(KnownCluster::record);
    }

    /** Copies the recipients from a record that was read outside a run. The rest stays as this worker's last run left it. */
    public void refreshRecipients(String cluster, ClusterRecord current) {
        var known = stored(cluster).orElse(KnownCluster.NONE);
        var copy = known.record();
        if (copy != null && copy.id().equals(current.id()) && !copy.recipients().equals(current.recipients())) {
            store.write(
                    ClusterStore.Kind.CLUSTER,
                    cluster,
                    known.toBuilder()
                            .record(copy.withRecipients(current.recipients()))
                            .build());
        }
    }

    /** @param request null if the name keeps its manifest */
    void remember(String cluster, KnownCluster known, @Nullable RunRequest request) {
        if (request != null) {
            store.write(ClusterStore.Kind.MANIFEST, cluster, request.withoutPromptedPassword());
        }
        store.write(ClusterStore.Kind.CLUSTER, cluster, known);
    }

    /** A request that has a manifest can do without the store. */
    KnownCluster findIfAvailable(String cluster) {
        return orNone(cluster, () -> find(cluster));
    }

    LookupAnswer lookUp(LookupRequest request) {
        var cluster = request.cluster();
        if (request.extent() == LookupRequest.Extent.HOSTS) {
            return new LookupAnswer(findIfAvailable(cluster), null);
        }
        var found = stored(cluster)
                .map(known -> new LookupAnswer(
                        known, store.read(ClusterStore.Kind.MANIFEST, cluster).orElse(null)))
                .orElseGet(() -> histories.of(cluster, true));
        var last = found.last();
        return last == null || request.extent() == LookupRequest.Extent.FILES
                ? found
                : new LookupAnswer(
                        found.known(),
                        new RunRequest(
                                last.manifest(), FileBundle.EMPTY, false, false, last.requestedBy(), last.options()));
    }

    /**
     * Runs a request outside a run, which reaches only hosts of the manifest's cluster. If the store is unavailable, they are
     * compared with its name alone.
     */
    public <R> R on(KubeOneCluster manifest, String what, Function<ClusterHosts, R> request) {
        var own = hostsOf(manifest);
        return own.explained(what, () -> request.apply(own));
    }

    /** Returns the last request that ran, with its files. */
    public Optional<RunRequest> lastRun(String cluster) {
        return Optional.ofNullable(
                lookUp(new LookupRequest(cluster, LookupRequest.Extent.FILES)).last());
    }

    /** Returns the control planes of the cluster's last runs, or none after its reset. */
    public List<HostConfig> controlPlanes(String cluster) {
        return findIfAvailable(cluster).controlPlanes().stream().findFirst().orElse(List.of());
    }

    public ClusterHosts hostsOf(KubeOneCluster manifest) {
        return hostsOf(manifest.name());
    }

    public ClusterHosts hostsOf(String name) {
        return new ClusterHosts(
                hosts,
                name,
                orNone(name, () -> stored(name).orElse(KnownCluster.NONE)).expectedId());
    }

    private static KnownCluster orNone(String cluster, Supplier<KnownCluster> read) {
        try {
            return read.get();
        } catch (OperatorException e) {
            LOG.warn("{}: continuing without the copy of its record: {}", cluster, e.getMessage());
            return KnownCluster.NONE;
        }
    }
}
