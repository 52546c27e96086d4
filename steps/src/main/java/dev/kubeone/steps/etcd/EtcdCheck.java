package dev.kubeone.steps.etcd;

import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.check.Collected;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.etcd.report.MemberReport;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.scripts.Script;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The host's etcd member, queried directly. */
public final class EtcdCheck extends HostCheck<EtcdCheck.Facts> {
    public static final EtcdCheck ETCD = new EtcdCheck();

    /**
     * @param alarm NOSPACE or CORRUPT
     * @param unstartedMembers peer URLs of members that were added and never started
     * @param otherFiles files in etcd's data directory that are not etcd's
     * @param status absent if the member did not respond
     * @param members the member list; read from the database file if the member did not respond
     * @param peers IDs of the members that this member is connected to
     * @param corruptMembers IDs of the members with a CORRUPT alarm
     * @param damage the error with which a member without a leader reports unusable data
     * @param generation increases with each restore and recovery; absent before the first one
     * @param wrongVoters how raft's voters differ from the member list, now or after a restart
     * @param unknownVoters why they could not be compared
     */
    public record Facts(
            Optional<String> alarm,
            List<String> unstartedMembers,
            List<String> otherFiles,
            Optional<Status> status,
            List<Member> members,
            List<String> peers,
            List<String> corruptMembers,
            Optional<String> damage,
            Optional<String> generation,
            Optional<String> wrongVoters,
            Optional<String> unknownVoters) {

        /** Whether the member does not serve because its data directory is empty. */
        public boolean lostItsData() {
            return damage.filter("no write-ahead log"::equals).isPresent();
        }

        public Optional<Problem> votersProblem() {
            return wrongVoters
                    .map(how ->
                            new Problem("etcd can lose acknowledged writes, because " + how, EtcdStatus.VOTERS_REMEDY))
                    .or(() -> unknownVoters.map(why -> Problem.unknown("etcd's voters", why)));
        }

        public long generationNumber() {
            return generation.map(Long::parseLong).orElse(0L);
        }
    }

    /**
     * IDs are hexadecimal, as etcdctl prints them.
     *
     * @param leader "" if the member has no leader
     * @param size of the database file, in bytes
     * @param sizeInUse the part of it that defragmenting keeps
     * @param quota in bytes; 0 if it is unknown or disabled
     */
    public record Status(
            String clusterId,
            String memberId,
            String leader,
            String raftIndex,
            String size,
            String sizeInUse,
            String quota) {}

    /**
     * @param name "" if the member has not started
     * @param role "voter" or "learner"
     */
    public record Member(String id, String name, String peerUrl, String role) {

        public boolean votes() {
            return role.equals("voter");
        }

        public String displayName() {
            return name.isEmpty() ? peerUrl : name;
        }

        public String address() {
            return peerUrl.replaceAll("^\\w+://\\[?|]?:\\d+$", "");
        }

        public boolean isAt(String other) {
            var parsed = IpAddress.parse(other);
            return parsed.isPresent() ? parsed.equals(IpAddress.parse(address())) : other.equals(address());
        }
    }

    private EtcdCheck() {
        super("etcd", "etcd", Facts.class, 40);
        guard(Scope.INSTALL, new EtcdQuorum(), new LostMembers(), new OddControlPlanes());
        guard(Scope.JOIN, otherFiles(false));
    }

    @Override
    public Script collector() {
        return MemberReport.printedBy(super.collector()).with("etcd/etcd-store.sh");
    }

    @Override
    public void interpret(Collected collected) {
        var report = collected.all("report.etcd");
        if (!report.isEmpty()) {
            ObservedMember.facts(MemberReport.of(String.join("\n", report))).forEach(collected::add);
        }
    }

    /** With an alarm etcd is read-only, and so is the API. */
    public Guard alarm() {
        return HostGuard.of(
                "EtcdAlarm",
                (view, host) -> of(host).alarm()
                        .map(alarm -> new Problem(
                                "etcd has raised the alarm " + alarm + " and is read-only", disarm(alarm))));
    }

    /**
     * kubeadm empties etcd's directory when it resets a host, also after a failed join. Snapshots stored there would be lost.
     *
     * @param members whether hosts that are nodes are reset too
     */
    public Guard otherFiles(boolean members) {
        return HostGuard.of(
                "EtcdFolder",
                (view, host) -> of(host).otherFiles().isEmpty() || (host.member() && !members)
                        ? Optional.empty()
                        : Problem.of(
                                String.join(", ", of(host).otherFiles())
                                        + " would be deleted because kubeadm empties that directory when it resets a host",
                                "move it elsewhere"));
    }

    @Override
    public void findings(ClusterView view, HostView host, BiConsumer<String, Problem> report) {
        of(host).votersProblem().ifPresent(problem -> report.accept("voters", problem));
        // All members return the same list, so only the first control plane reports it.
        if (view.firstControlPlane().filter(host::equals).isPresent()) {
            of(host).unstartedMembers()
                    .forEach(url -> report.accept(
                            "ghost/" + url,
                            new Problem(
                                    "the etcd member at " + url
                                            + " never started and prevents other control planes from joining",
                                    "run kubeone-client apply --remove-hosts")));
        }
    }

    @Override
    public DriftKind drift() {
        return DriftKind.etcd;
    }

    static String disarm(String alarm) {
        return alarm.contains("NOSPACE")
                ? "run kubeone-client apply, which compacts and defragments etcd"
                : "run kubeone-client apply, which replaces the member that the alarm names; if it names none, run kubeone-client restore";
    }

    /** Warns about an even number of etcd members, which tolerates no more failures than one member fewer. */
    public static final class OddControlPlanes implements Guard {
        @Override
        public List<String> warnings(ClusterView view) {
            var count = view.staying().controlPlanes().size();
            return count % 2 == 1
                    ? List.of()
                    : List.of(count + " control planes tolerate no more failures than " + (count - 1)
                            + "; use an odd number");
        }
    }
}
