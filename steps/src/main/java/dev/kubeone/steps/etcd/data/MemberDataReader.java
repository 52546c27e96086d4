package dev.kubeone.steps.etcd.data;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.steps.etcd.report.ListEntry;
import dev.kubeone.steps.etcd.report.MemberReport;
import dev.kubeone.steps.etcd.report.StatusResponse;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Parallel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads {@link MemberData} from the control plane hosts. It needs no quorum. */
public final class MemberDataReader {

    private static final Script SCRIPT =
            MemberReport.printedBy(Script.file("etcd/data/member-data.sh")).with("etcd/data/scratch.sh");

    /** Long enough to copy and open a large database, and shorter than the timeout of the planning activity. */
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private MemberDataReader() {}

    /** Returns an entry for each reachable control plane, the leader first. Only members that respond have a state. */
    public static List<MemberData> read(ClusterView view, Hosts hosts) {
        return read(view, hosts, "");
    }

    /** Like {@link #read}, but starts etcd on a temporary copy of the data of each member that does not respond. */
    public static List<MemberData> readIncludingStopped(ClusterView view, Hosts hosts) {
        return read(view, hosts, "/var/lib/kubeone/etcd-inspect");
    }

    private static List<MemberData> read(ClusterView view, Hosts hosts, String work) {
        var command = new Command("etcd-member-data", SCRIPT.text(), Map.of("WORK", work), LIMIT);
        var reachable = view.controlPlanesLeaderFirst().stream()
                .filter(host -> host.facts().reachable())
                .toList();
        try {
            return Parallel.map(
                    reachable.size(),
                    reachable,
                    host -> of(
                            host.name(),
                            MemberReport.read(
                                    host.name(),
                                    () -> hosts.session(HostAddresses.of(host.config()))
                                            .run(command))));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw FailureKind.RUNTIME.error("check etcd", "", "the worker is stopping", "retry", e);
        }
    }

    static MemberData of(String host, MemberReport report) {
        if (report.failure().isPresent()) {
            return MemberData.unknown(host, report.failure().get().why());
        }
        if (!report.value("members").isEmpty() && report.members().isEmpty()) {
            return MemberData.unknown(host, "its member list is unreadable: " + report.whyNoResult("members"));
        }
        try {
            return new MemberData(
                    host,
                    Long.parseLong(report.value("generation")),
                    report.value("name"),
                    report.value("peerUrl"),
                    state(report),
                    report.value("problem"),
                    Stream.concat(Stream.of(report.status()), report.peerStatuses().stream())
                            .filter(StatusResponse::hasLeader)
                            .map(status -> new MemberData.Led(status.clusterId(), status.memberId()))
                            .toList());
        } catch (NumberFormatException e) {
            return MemberData.unknown(host, "the member's state is malformed");
        }
    }

    private static Optional<MemberData.State> state(MemberReport report) {
        if (report.value("members").isEmpty()) {
            return Optional.empty();
        }
        var voters = report.members().stream()
                .filter(member -> !member.learner())
                .collect(Collectors.toMap(ListEntry::id, ListEntry::name));
        var status = report.status();
        return Optional.of(
                report.responds()
                        ? new MemberData.State(
                                status.clusterId(),
                                status.memberId(),
                                true,
                                status.position().appliedIndex(),
                                status.position().revision(),
                                voters)
                        : new MemberData.State(
                                report.value("copy.cluster"),
                                report.value("copy.member"),
                                false,
                                Long.parseLong(report.value("copy.index")),
                                0,
                                voters));
    }
}
