package dev.kubeone.steps.etcd;

import dev.kubeone.hosts.HostException;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.etcd.EtcdMember.Taken;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.snapshots.Snapshot;
import dev.kubeone.steps.snapshots.SnapshotStore;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Optional;

/**
 * Takes an etcd snapshot, verifies it, and stores it outside the cluster's hosts. Old snapshots are deleted only after
 * that.
 *
 * <p>A snapshot contains every Secret in the cluster. It is streamed from the host directly to the store and never
 * appears in logs or histories.
 */
public final class SnapshotEtcd implements ClusterStep<SnapshotEtcd.Inputs> {
    /** How many snapshots of a cluster are kept. */
    private static final int KEPT = 5;

    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /**
     * @param keep how many snapshots of the cluster are kept
     * @param version the API server version
     */
    public record Inputs(int keep, String version) {}

    @Override
    public String title() {
        return "take a snapshot of etcd";
    }

    /** Needed before any node changes its version. */
    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        var nodes = view.hosts().stream().map(HostView::node).filter(node -> node != null);
        var api = view.facts().api();
        var moves = !api.version().equals(view.version())
                || nodes.anyMatch(node -> !node.kubeletVersion().equals(view.version()));
        return moves
                ? planned(view, "required for a rollback, which loses all data written after the snapshot")
                : Optional.empty();
    }

    /** Returns the step unless the API is unavailable. */
    public Optional<PlannedStep> planned(ClusterView view, String reason) {
        var api = view.facts().api();
        return api.reachable()
                ? Need.of(this, reason)
                        .inputs(new Inputs(KEPT, api.version()))
                        .timeoutSeconds(1800)
                        .planned()
                : Optional.empty();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var store = context.snapshots();
        var origin = context.input().runId() + "/" + context.input().step().id();
        var before = store.list(context.input().cluster()).stream()
                .filter(snapshot -> snapshot.origin().equals(origin))
                .findFirst();
        var snapshot = before.orElseGet(() -> taken(context, inputs, store, origin));
        var deleted = forgetOld(context, inputs, store);
        return new StepResult(before.isEmpty(), message(store, snapshot, deleted), 0);
    }

    /** Takes the snapshot from the first healthy member. */
    private static Snapshot taken(StepContext context, Inputs inputs, SnapshotStore store, String origin) {
        var problems = new ArrayList<String>();
        for (var host : context.input().controlPlanes()) {
            try {
                return taken(context, inputs, store, origin, host);
            } catch (RuntimeException e) {
                if (!EtcdMember.hostsFault(e)) {
                    throw e;
                }
                problems.add(e.getMessage());
                context.progress().line("could not take a snapshot on " + host.displayName() + ": " + e.getMessage());
            }
        }
        throw new OperatorException(
                FailureKind.ETCD,
                "take a snapshot of etcd",
                "",
                "all members failed: " + String.join("; ", problems),
                "repair etcd first; nothing was changed");
    }

    private static Snapshot taken(
            StepContext context, Inputs inputs, SnapshotStore store, String origin, HostConfig host) {
        var now = Instant.now();
        var run = context.input().runId();
        var name = NAME.format(now) + "-" + run.substring(0, Math.min(8, run.length()));
        var member = new EtcdMember(context.session(host));
        context.progress().line("taking a snapshot on " + host.displayName());
        var file = member.take(name);
        requireContent(file, host);
        var snapshot = new Snapshot(
                context.input().cluster(),
                name,
                origin,
                host.displayName(),
                inputs.version(),
                now.toEpochMilli(),
                file.bytes(),
                file.sha256(),
                file.hash(),
                file.revision(),
                file.keys());
        context.progress().line("copying " + file.bytes() + " bytes to " + store.place(snapshot.cluster(), name));
        try {
            store.keep(snapshot, sink -> member.read(name, sink));
        } finally {
            remove(context, member, name);
        }
        return snapshot;
    }

    /** A leftover file is readable only by root, and the next snapshot on the host removes it. */
    private static void remove(StepContext context, EtcdMember member, String name) {
        try {
            member.remove(name);
        } catch (HostException | OperatorException e) {
            context.progress().line("could not remove the snapshot file from the host: " + e.getMessage());
        }
    }

    /** A snapshot without a revision or keys is invalid, regardless of the tools' exit codes. */
    private static void requireContent(Taken file, HostConfig host) {
        if (file.revision() <= 0 || file.keys() <= 0 || file.sha256().length() != 64) {
            throw new OperatorException(
                    FailureKind.ETCD,
                    "verify the snapshot of etcd",
                    host.displayName(),
                    "etcdutl reports " + file.keys() + " keys at revision " + file.revision(),
                    "check etcd on the host, then retry");
        }
    }

    private static int forgetOld(StepContext context, Inputs inputs, SnapshotStore store) {
        var old = store.list(context.input().cluster()).stream()
                .skip(inputs.keep())
                .toList();
        old.forEach(store::delete);
        return old.size();
    }

    private static String message(SnapshotStore store, Snapshot snapshot, int deleted) {
        return snapshot.keys() + " keys at revision " + snapshot.revision() + ", hash " + snapshot.hash() + ", "
                + (snapshot.bytes() + 500_000) / 1_000_000 + " MB from " + snapshot.member() + ", verified; "
                + store.place(snapshot.cluster(), snapshot.name())
                + (deleted == 0 ? "" : "; old snapshots deleted: " + deleted);
    }
}
