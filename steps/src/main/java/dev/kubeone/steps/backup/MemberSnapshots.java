package dev.kubeone.steps.backup;

import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.etcd.EtcdMember;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

/** Provides a temporary snapshot file on a control plane. Members with quorum are preferred, as they are up to date. */
public final class MemberSnapshots {

    private final Function<HostConfig, HostSession> sessions;
    private final Consumer<String> progress;

    /** A snapshot file that exists until {@link #use} returns. */
    public record OnHost(HostConfig host, HostSession session, String name, Instant takenAt, EtcdMember.Taken file) {

        public void writeTo(OutputStream sink) throws IOException {
            new EtcdMember(session).read(name, sink);
        }
    }

    public MemberSnapshots(Function<HostConfig, HostSession> sessions, Consumer<String> progress) {
        this.sessions = sessions;
        this.progress = progress;
    }

    /** Passes a snapshot to {@code work}. If that fails because of the host, the next member is tried. */
    public <R> R use(List<HostConfig> controlPlanes, Function<OnHost, R> work) {
        var problems = new LinkedHashMap<String, String>();
        var responding = new ArrayList<>(controlPlanes);
        for (var required : List.of(EtcdMember.State.QUORUM, EtcdMember.State.RESPONDING)) {
            for (var host : List.copyOf(responding)) {
                try {
                    return use(host, required, work);
                } catch (RuntimeException e) {
                    if (!EtcdMember.hostsFault(e)) {
                        throw e;
                    }
                    if (e instanceof HostException) {
                        responding.remove(host);
                    }
                    var why = e instanceof OperatorException known ? known.failure().why() : e.getMessage();
                    problems.put(host.displayName(), host.displayName() + " (" + why + ")");
                    progress.accept("could not take a snapshot on " + problems.get(host.displayName()));
                }
            }
        }
        throw new OperatorException(
                FailureKind.ETCD,
                "take a snapshot of etcd",
                "",
                "it failed on " + String.join(", ", problems.values()),
                "check the members: kubeone-client etcd status");
    }

    private <R> R use(HostConfig host, EtcdMember.State required, Function<OnHost, R> work) {
        var session = sessions.apply(host);
        var member = new EtcdMember(session);
        var name = "backup-" + UUID.randomUUID();
        var now = Instant.now();
        progress.accept("taking a snapshot on " + host.displayName()
                + (required == EtcdMember.State.QUORUM ? "" : " without quorum; it may lack recent writes"));
        var file = member.take(name, required);
        try {
            if (file.revision() <= 0 || file.keys() <= 0) {
                throw new OperatorException(
                        FailureKind.ETCD,
                        "verify the snapshot of etcd",
                        host.displayName(),
                        "etcdutl reports " + file.keys() + " keys at revision " + file.revision(),
                        "check the members: kubeone-client etcd status");
            }
            return work.apply(new OnHost(host, session, name, now, file));
        } finally {
            remove(member, name);
        }
    }

    /** A leftover file is readable only by root, and a later snapshot on the host removes it. */
    private void remove(EtcdMember member, String name) {
        try {
            member.remove(name);
        } catch (HostException | OperatorException e) {
            progress.accept("could not remove the snapshot file from the host: " + e.getMessage());
        }
    }
}
