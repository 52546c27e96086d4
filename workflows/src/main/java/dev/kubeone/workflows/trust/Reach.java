package dev.kubeone.workflows.trust;

import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.HostKeysRequest;
import dev.kubeone.model.messages.RehearsalRequest;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.ScheduledRequest;
import dev.kubeone.model.tracking.LookupRequest;
import dev.kubeone.workflows.contract.Names;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a request makes a worker touch, to be compared with the limits of its signer.
 *
 * @param clusters the names under which it takes locks and finds schedules, backups and logs
 * @param hosts the hosts that it connects to
 * @param manifest with the files, the source of its secret references
 */
public record Reach(
        Extent extent,
        List<String> clusters,
        List<HostConfig> hosts,
        @Nullable KubeOneCluster manifest,
        FileBundle files) {
    /** For a request that only a signer without limits may make. */
    public static final Reach EVERYTHING = new Reach(Extent.EVERYTHING, List.of(), List.of(), null, FileBundle.EMPTY);

    /** How far the request can go beyond what is listed. */
    public enum Extent {
        LISTED,
        /** It connects to the addresses of the cluster's nodes, which the cluster's administrator can choose. */
        ANY_HOST,
        EVERYTHING
    }

    public Reach {
        clusters = List.copyOf(clusters);
        hosts = List.copyOf(hosts);
        files = Objects.requireNonNullElse(files, FileBundle.EMPTY);
    }

    /** For a request that needs only the names. */
    static Reach named(List<String> clusters) {
        return new Reach(Extent.LISTED, clusters, List.of(), null, FileBundle.EMPTY);
    }

    /**
     * @param input a workflow's input, or null if it has none; a type that is not known here reaches everything
     * @throws NotProvenException if no signer may start it
     */
    public static Reach of(@Nullable Object input) {
        if (input instanceof RunRequest run) {
            if (run.carried() != null) {
                // It would execute a plan of the requester's making, even with only the role to view.
                throw new NotProvenException("a new run cannot have the state of an earlier one");
            }
            return of(run.manifest(), run.files(), run.options().reachUnlistedHosts());
        }
        if (input instanceof ScheduledRequest scheduled) {
            return of(scheduled.run());
        }
        if (input instanceof RehearsalRequest rehearsal) {
            return of(rehearsal.run());
        }
        if (input instanceof ManifestRequest request) {
            return of(request.manifest(), FileBundle.EMPTY, request instanceof ImportRequest);
        }
        if (input instanceof BackupRequest backup) {
            var manifest = backup.manifest();
            return (manifest == null
                            ? named(List.of())
                            : of(manifest, Objects.requireNonNullElse(backup.files(), FileBundle.EMPTY), false))
                    .and(backup.cluster());
        }
        if (input instanceof LookupRequest lookup) {
            return named(List.of(lookup.cluster()));
        }
        if (input instanceof HostKeysRequest keys) {
            return new Reach(Extent.LISTED, List.of(), keys.hosts(), null, FileBundle.EMPTY);
        }
        return input == null ? named(List.of()) : EVERYTHING;
    }

    private static Reach of(KubeOneCluster manifest, FileBundle files, boolean anyHost) {
        return new Reach(
                anyHost ? Extent.ANY_HOST : Extent.LISTED, List.of(manifest.name()), manifest.hosts(), manifest, files);
    }

    /** Adds the cluster that a workflow ID locks. The requester chooses the ID, and activities find the schedule by it. */
    Reach locking(String workflow) {
        return Stream.of(Names.clusterWorkflow(""), Names.defragmentWorkflow(""), Names.machinesChange(""))
                .filter(workflow::startsWith)
                .findFirst()
                .map(prefix -> and(workflow.substring(prefix.length())))
                .orElse(this);
    }

    private Reach and(String cluster) {
        return new Reach(
                extent, Stream.concat(clusters.stream(), Stream.of(cluster)).toList(), hosts, manifest, files);
    }

    /**
     * A signature does not cover the task queue, and the same addresses can be other hosts at another site.
     *
     * @throws NotProvenException if the manifest names another site than that of the queue
     */
    Reach requireSiteOf(String taskQueue) {
        if (manifest != null && !manifest.site().equals(Names.siteOf(taskQueue))) {
            throw new NotProvenException("the request is for task queue " + Names.atSite(taskQueue, manifest.site())
                    + ", not for " + taskQueue);
        }
        return this;
    }
}
