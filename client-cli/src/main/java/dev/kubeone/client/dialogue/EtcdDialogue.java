package dev.kubeone.client.dialogue;

import dev.kubeone.client.run.EtcdRequests;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.EtcdText;
import dev.kubeone.client.text.ListedMember;
import dev.kubeone.model.etcd.Defragmentation;
import dev.kubeone.model.etcd.Defragmented;
import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.MemberStatus;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;

/** Shows and maintains a cluster's etcd. Each method returns the exit code. */
public final class EtcdDialogue {
    private static final String DEFRAGMENT = "defragment etcd";

    private final Screen screen;
    private final EtcdRequests requests;

    public EtcdDialogue(Screen screen, Server server, KubeOneCluster manifest) {
        this.screen = screen;
        this.requests = new EtcdRequests(server, manifest);
    }

    public int members() {
        var status = requests.status();
        var members = ListedMember.of(status);
        screen.answer(members, ListedMember.lines(members));
        if (status.quorum() == EtcdStatus.Quorum.LOST) {
            warn("etcd has lost quorum, so this list may be outdated; for details, run: kubeone-client etcd status");
        }
        return 0;
    }

    /** Returns 0 if etcd is healthy, 11 if it is unhealthy, and otherwise 14. */
    public int status() {
        var status = requests.status();
        screen.answer(status, new EtcdText(status).lines(screen.ink()));
        return switch (status.health()) {
            case HEALTHY -> 0;
            case UNHEALTHY -> FailureKind.ETCD.exitCode();
            case UNKNOWN -> FailureKind.HOST_UNREACHABLE.exitCode();
        };
    }

    /**
     * Stops at the first failure. With all members, skips those that are not healthy and reports them at the end.
     *
     * @param member "" for all members
     */
    public int defragment(String member, boolean compact, boolean force) {
        var status = requests.status();
        var result = member.isEmpty()
                ? requests.defragmentAll(compact, force, this::show)
                : defragmentOne(status.member(member, DEFRAGMENT), compact, force);
        screen.answer(result.done(), List.of());
        if (status.raised(EtcdAlarm.NOSPACE)) {
            warn("etcd stays read-only until its NOSPACE alarm is disarmed: kubeone-client etcd disarm --all");
        }
        var skipped = result.skipped();
        if (!skipped.isEmpty()) {
            throw new OperatorException(
                    FailureKind.DONE_IN_PART,
                    DEFRAGMENT,
                    status.cluster(),
                    "skipped because not healthy: " + String.join(", ", skipped),
                    "for details, run: kubeone-client etcd status");
        }
        return 0;
    }

    private Defragmentation defragmentOne(MemberStatus member, boolean compact, boolean force) {
        var done = requests.defragment(member.id(), compact, force);
        show(done);
        return new Defragmentation(List.of(done), List.of());
    }

    private void show(Defragmented member) {
        screen.say("Defragmented " + member.sentence() + ".");
    }

    /** @param member "" for all members */
    public int disarm(String member, boolean force) {
        var result = requests.disarm(member, force);
        screen.answer(
                result,
                result.alarms().isEmpty()
                        ? List.of("No alarms to disarm.")
                        : result.alarms().stream()
                                .map(alarm -> "Disarmed " + alarm.sentence() + ".")
                                .toList());
        result.warnings().forEach(this::warn);
        return 0;
    }

    private void warn(String text) {
        screen.console().err().println("warning: " + text);
    }
}
