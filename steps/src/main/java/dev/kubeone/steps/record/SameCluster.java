package dev.kubeone.steps.record;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Loss;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;

/** Blocks a run on hosts of another cluster with the same name. */
public final class SameCluster implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var standing = Standing.of(view);
        if (standing.isEmpty()) {
            return List.of();
        }
        var observed = new ObservedRecord(view);
        var id = observed.id();
        var expected = standing.get().known().expectedId();
        // A restore compares the hosts with its backup instead.
        if (!id.isEmpty()
                && !expected.isEmpty()
                && !id.equals(expected)
                && !view.accepts(Loss.cluster)
                && !standing.get().kind().needs(RunKind.Facts.BACKUP)) {
            return List.of(blocker("", replaced("the hosts run", view.manifest().name(), id, expected)));
        }
        return view.servingHosts().stream()
                .flatMap(host -> problem(observed, id, host).map(problem -> blocker(host.name(), problem)).stream())
                .toList();
    }

    /** For a cluster that has taken the place of the one that the worker knows. */
    static Problem replaced(String subject, String name, String id, String expected) {
        return new Problem(
                subject + " another cluster named " + name + " (ID " + id + ") than the one that this worker knows (ID "
                        + expected + ")",
                "to forget the earlier cluster and manage this one, run: kubeone-client apply -m FILE --accept-loss cluster");
    }

    private static Optional<Problem> problem(ObservedRecord observed, String id, HostView host) {
        var name = observed.view().manifest().name();
        var otherId = observed.otherId(host.facts(), id);
        if (otherId.isPresent() && observed.creates()) {
            return Problem.of(
                    "the host is a node of an earlier cluster named " + name + " (ID " + otherId.get()
                            + "), and this run would install a new one",
                    "to rebuild that cluster, run kubeone-client restore latest -m FILE; otherwise reset the host first:"
                            + " kubeone-client start-reset -m FILE");
        }
        return otherId.map(other -> "ID " + other)
                .or(() -> Optional.of("it has another CA and no Node").filter(any -> hasOtherCa(observed.view(), host)))
                .map(evidence -> new Problem(
                        "the host belongs to another cluster named " + name + " (" + evidence + ")",
                        "remove it from this manifest, or reset it with the other manifest first"));
    }

    /** A host that an earlier release has joined has no ID. */
    private static boolean hasOtherCa(ClusterView view, HostView host) {
        var cluster = host.facts().cluster();
        return host.nodeMissing(view)
                && cluster.owner().equals(view.manifest().name())
                && RecordCheck.RECORD.marks(host.facts()).id().isEmpty()
                && !cluster.caHash().isEmpty()
                && view.controlPlanes().stream()
                        .filter(other -> other.node() != null)
                        .map(other -> other.facts().cluster().caHash())
                        .filter(hash -> !hash.isEmpty())
                        .map(hash -> !hash.equals(cluster.caHash()))
                        .reduce(Boolean::logicalAnd)
                        .orElse(false);
    }
}
