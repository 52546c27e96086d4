package dev.kubeone.steps.backup;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.etcd.EtcdMember;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Parallel;
import dev.kubeone.steps.step.ScriptReport;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Provides a temporary snapshot file from the member with the highest revision. Health is ignored: without quorum no
 * member is healthy, and one whose data was wiped may be a healthy, empty cluster of its own.
 */
public record MemberSnapshots(Function<HostConfig, HostSession> sessions, Consumer<String> progress) {
    private static final String WHAT = "take a snapshot of etcd";
    private static final Duration QUERY = Duration.ofSeconds(20);
    private static final int MOST_AT_ONCE = 10;

    /**
     * A snapshot file that exists until {@link #use} returns.
     *
     * @param responding the control planes whose members respond
     */
    public record OnHost(
            HostConfig host,
            HostSession session,
            String name,
            Instant takenAt,
            EtcdMember.Taken file,
            List<HostConfig> responding) {

        public void writeTo(OutputStream sink) throws IOException {
            new EtcdMember(session).read(name, sink);
        }
    }

    /** @param problem why the member's revision is unknown, or "" */
    private record Candidate(HostConfig host, long revision, String problem) {}

    /** Passes a snapshot to {@code work}. If that fails because of the host, the next member is tried. */
    public <R> R use(List<HostConfig> controlPlanes, Function<OnHost, R> work) {
        var problems = new ArrayList<String>();
        var members = newestFirst(controlPlanes);
        var responding = members.stream()
                .filter(member -> member.problem().isEmpty())
                .map(Candidate::host)
                .toList();
        for (var member : members) {
            var why = member.problem();
            if (why.isEmpty()) {
                try {
                    return use(member.host(), responding, work);
                } catch (RuntimeException e) {
                    if (!EtcdMember.hostsFault(e)) {
                        throw e;
                    }
                    why = e instanceof OperatorException known ? known.failure().why() : String.valueOf(e.getMessage());
                }
            }
            problems.add(member.host().displayName() + " (" + why + ")");
            progress.accept("could not take a snapshot on " + member.host().displayName() + ": " + why);
        }
        throw FailureKind.ETCD.error(
                WHAT,
                "",
                "it failed on " + String.join(", ", problems),
                "check the members: kubeone-client etcd status");
    }

    private List<Candidate> newestFirst(List<HostConfig> controlPlanes) {
        try {
            return Parallel.map(MOST_AT_ONCE, controlPlanes, this::candidate).stream()
                    .sorted(Comparator.comparingLong(Candidate::revision).reversed())
                    .toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw FailureKind.RUNTIME.error(WHAT, "", "the worker is stopping", "retry", e);
        }
    }

    private Candidate candidate(HostConfig host) {
        var script = Script.file("backup/member-revision.sh").with("etcd/etcd.sh");
        try {
            var result = sessions.apply(host).run(new Command("member-revision", script.text(), Map.of(), QUERY));
            if (!result.succeeded()) {
                return new Candidate(
                        host,
                        0,
                        ScriptReport.failure(WHAT, host.displayName(), result).why());
            }
            var revision = result.stdout().strip();
            return revision.matches("[0-9]{1,18}")
                    ? new Candidate(host, Long.parseLong(revision), "")
                    : new Candidate(host, 0, "etcd reports no revision");
        } catch (HostException e) {
            return new Candidate(host, 0, HostFailures.of(WHAT, e).why());
        }
    }

    private <R> R use(HostConfig host, List<HostConfig> responding, Function<OnHost, R> work) {
        var session = sessions.apply(host);
        var member = new EtcdMember(session);
        var name = "backup-" + UUID.randomUUID();
        var now = Instant.now();
        progress.accept("taking a snapshot on " + host.displayName());
        var file = member.take(name);
        try {
            if (file.revision() <= 0 || file.keys() <= 0) {
                throw FailureKind.ETCD.error(
                        "verify the snapshot of etcd",
                        host.displayName(),
                        "etcdutl reports " + file.keys() + " keys at revision " + file.revision(),
                        "check the members: kubeone-client etcd status");
            }
            return work.apply(new OnHost(host, session, name, now, file, responding));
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
