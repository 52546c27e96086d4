package dev.kubeone.steps.etcd.report;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostException;
import dev.kubeone.model.etcd.EtcdSpace;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.health.Condition;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.ScriptReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the functions of {@code report.sh} printed about the etcd member of one host. */
public final class MemberReport {

    /** Prints a report and nothing else. Its limit is more than the sum of those of its probes. */
    public static final Command COMMAND = new Command(
            "etcd-state", printedBy(Script.file("etcd/report/state.sh")).text(), Map.of(), Duration.ofSeconds(40));

    private static final String PREFIX = "etcd.";
    private static final String CONNECTION_REFUSED = "7 ";
    private static final Pattern QUOTA =
            Pattern.compile("etcd_server_quota_backend_bytes (\\d+(\\.\\d+)?(e\\+\\d{1,2})?)");
    private static final Pattern PEER = Pattern.compile("Remote=\"([0-9a-f]+)\"} [1-9]");

    private final Map<String, List<String>> values;
    private final Optional<Failure> failure;
    private final StatusResponse status;

    private MemberReport(String output, Optional<Failure> failure) {
        this.values = output.lines()
                .filter(line -> line.startsWith(PREFIX) && line.contains("="))
                .map(line -> line.substring(PREFIX.length()).split("=", 2))
                .collect(Collectors.groupingBy(
                        pair -> pair[0], Collectors.mapping(pair -> pair[1].strip(), Collectors.toList())));
        this.failure = failure;
        this.status = StatusResponse.of(value("status"));
    }

    /** Adds the functions of {@code report.sh} to a script. */
    public static Script printedBy(Script script) {
        return script.with(
                "access/api-server-files.sh",
                "check/curl.sh",
                "controlplane/health.sh",
                "etcd/etcd.sh",
                "etcd/report/report.sh");
    }

    /** Ignores the lines that are not part of the report. */
    public static MemberReport of(String output) {
        return new MemberReport(output, Optional.empty());
    }

    public static MemberReport failed(Failure failure) {
        return new MemberReport("", Optional.of(failure));
    }

    /** Runs a command that prints a report. An unreachable host or a failed script is part of the result. */
    public static MemberReport read(String host, Supplier<CommandResult> command) {
        var what = "check etcd";
        try {
            var result = command.get();
            return result.succeeded() ? of(result.stdout()) : failed(ScriptReport.failure(what, host, result));
        } catch (HostException e) {
            return failed(HostFailures.of(what, e));
        }
    }

    /** Why the script did not finish. */
    public Optional<Failure> failure() {
        return failure;
    }

    public StatusResponse status() {
        return status;
    }

    public boolean responds() {
        return !status.memberId().isEmpty();
    }

    /** The statuses of other members, if the script has queried them. */
    public List<StatusResponse> peerStatuses() {
        return all("peer").stream().map(StatusResponse::of).toList();
    }

    /** Empty if the member did not return the list, which a learner never does. */
    public List<ListEntry> members() {
        var response = EtcdJson.parse(value("members"));
        return EtcdJson.elements(response.isArray() ? response : response.path("members"))
                .map(ListEntry::of)
                .toList();
    }

    public int startedVoters() {
        return (int) members().stream()
                .filter(member -> !member.learner() && !member.name().isEmpty())
                .count();
    }

    /** The members in the database file, if the script has read it. */
    public List<ListEntry> storedMembers() {
        return all("stored").stream().map(EtcdJson::parse).map(ListEntry::of).toList();
    }

    /** Describes how {@link #storedMembers} differ from {@link #members}. */
    public List<String> storedDifferences() {
        if (storedMembers().isEmpty()) {
            return List.of();
        }
        var listed = new TreeMap<String, ListEntry>();
        members().forEach(member -> listed.put(member.id(), member));
        var found = new ArrayList<String>();
        for (var stored : storedMembers()) {
            var known = listed.remove(stored.id());
            if (known == null) {
                found.add(stored.text() + " was removed");
            } else if (stored.learner() && !known.learner()) {
                found.add(stored.text() + " is a voting member but is stored as a learner");
            }
        }
        listed.values().forEach(member -> found.add(member.text() + " is missing"));
        return found.stream().sorted().toList();
    }

    /** The IDs of the members that this one is connected to. */
    public List<String> connectedPeers() {
        return PEER.matcher(value("metrics"))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    public EtcdSpace space() {
        var quota = QUOTA.matcher(value("metrics"));
        return new EtcdSpace(
                status.bytes(),
                status.bytesInUse(),
                quota.find() ? Math.round(Double.parseDouble(quota.group(1))) : 0,
                value("free").matches("\\d{1,18}") ? Long.parseLong(value("free")) : 0);
    }

    /**
     * Whether the member serves requests; a NOSPACE alarm is ignored. Only a response, a refused connection or a missing
     * manifest is evidence of a fault.
     */
    public Condition health() {
        if (failure.isPresent()) {
            return Condition.unknown(failure.get().why());
        }
        if (values.containsKey("external")) {
            return Condition.unknown("the cluster uses an external etcd");
        }
        if (values.containsKey("absent")) {
            return Condition.unhealthy("/etc/kubernetes/manifests/etcd.yaml is missing");
        }
        if (!responds()) {
            return withoutResult("status");
        }
        return status.hasLeader() ? reportedHealth() : Condition.unhealthy("no leader");
    }

    private Condition reportedHealth() {
        var health = EtcdJson.parse(value("health"));
        if (!health.has("health")) {
            return withoutResult("health");
        }
        if (health.path("health").asText().equals("true")) {
            return members().isEmpty() ? withoutResult("members") : Condition.HEALTHY;
        }
        var reason = health.path("reason").asText();
        return Condition.unhealthy("its health check failed" + (reason.isEmpty() ? "" : ": " + reason));
    }

    /**
     * Whether raft has the member list's voters, now and after a restart; see {@link RaftSnapshot}. From 3.7 on, etcd
     * takes the voters from its database instead.
     */
    public Condition voters() {
        if (all("snapshot").isEmpty() || (responds() && !status.version().matches("3\\.[56]\\..*"))) {
            return Condition.HEALTHY;
        }
        var ids = Stream.concat(members().stream(), storedMembers().stream())
                .map(ListEntry::id)
                .toList();
        try {
            var differences = RaftSnapshot.parse(Base64.getDecoder().decode(String.join("", all("snapshot"))))
                    .differences(id -> ids.isEmpty() || ids.contains(id));
            return differences.isEmpty()
                    ? Condition.HEALTHY
                    : Condition.unhealthy("its raft snapshot has the wrong voters: " + String.join(", ", differences));
        } catch (IllegalArgumentException e) {
            return Condition.unknown("could not read its raft snapshot: " + e.getMessage());
        }
    }

    private Condition withoutResult(String request) {
        return refused(request)
                ? Condition.unhealthy("connection refused")
                : Condition.unknown("its " + request + " request failed: " + whyNoResult(request));
    }

    /** @param request "status", "members", "metrics" or "health" */
    public boolean refused(String request) {
        return value("failed." + request).startsWith(CONNECTION_REFUSED);
    }

    /** The error of curl or of etcd, for a request that has no readable result. */
    public String whyNoResult(String request) {
        var failed = value("failed." + request);
        return failed.isEmpty()
                ? EtcdJson.parse(value(request)).path("message").asText("unexpected response")
                : failed.replaceFirst("^\\d+ ", "");
    }

    /** The last value of a key, or "". Scripts can add keys of their own. */
    public String value(String key) {
        return all(key).stream().reduce("", (earlier, later) -> later);
    }

    private List<String> all(String key) {
        return values.getOrDefault(key, List.of());
    }
}
