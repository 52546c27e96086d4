package dev.kubeone.steps.etcd.space;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostException;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.MemberStatus;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.etcd.report.EtcdJson;
import dev.kubeone.steps.etcd.report.MemberReport;
import dev.kubeone.steps.etcd.report.MemberReports;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Parallel;
import dev.kubeone.steps.step.ScriptReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Reaches each etcd member through its JSON gateway, with curl on the member's own host. */
public final class EtcdGateway {
    private static final Script REQUEST = Script.file("etcd/space/request.sh").with("check/curl.sh", "etcd/etcd.sh");

    /** Lets curl report a timeout before the command is killed. */
    private static final Duration MARGIN = Duration.ofSeconds(10);

    private final String cluster;
    private final List<HostConfig> controlPlanes;
    private final BiFunction<HostConfig, Command, CommandResult> shell;

    /** @param shell runs a command on a host */
    public EtcdGateway(
            String cluster, List<HostConfig> controlPlanes, BiFunction<HostConfig, Command, CommandResult> shell) {
        this.cluster = cluster;
        this.controlPlanes = List.copyOf(controlPlanes);
        this.shell = shell;
    }

    /** Queries all members in parallel. Unreachable hosts and members are part of the result, not failures. */
    public EtcdStatus status() {
        try {
            return new MemberReports(Parallel.map(Math.max(1, controlPlanes.size()), controlPlanes, this::report))
                    .status(cluster);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw FailureKind.RUNTIME.error("check etcd", "", "the worker is stopping", "retry", e);
        }
    }

    private MemberReports.OnHost report(HostConfig host) {
        return new MemberReports.OnHost(
                host, MemberReport.read(host.displayName(), () -> shell.apply(host, MemberReport.COMMAND)));
    }

    /**
     * A request to the gateway.
     *
     * @param what the action, as a verb phrase
     * @param harmless a part of the error that means that there was nothing to do, or ""
     */
    record Request(String what, String path, String body, Duration limit, String harmless) {
        Request(String what, String path, String body, Duration limit) {
            this(what, path, body, limit, "");
        }
    }

    /**
     * Sends a request to one member.
     *
     * @return false if etcd returned the request's harmless error
     * @throws OperatorException if the member does not respond or returns another error
     */
    boolean send(MemberStatus member, Request request) {
        var output = run(member, request);
        var response = EtcdJson.parse(output);
        var error = response.path("message").asText();
        if (response.isObject() && !response.has("code")) {
            return true;
        }
        if (!request.harmless().isEmpty() && error.contains(request.harmless())) {
            return false;
        }
        throw FailureKind.ETCD.error(
                request.what(),
                member.host(),
                error.isEmpty()
                        ? "unexpected response: " + output.lines().findFirst().orElse("")
                        : error,
                "run kubeone-client etcd status, and check the etcd log under /var/log/pods on the host");
    }

    private String run(MemberStatus member, Request request) {
        var host = controlPlanes.stream()
                .filter(each -> each.displayName().equals(member.host()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(member.label() + " has no host"));
        var environment = Map.of(
                "REQUEST_PATH", request.path(),
                "REQUEST_BODY", request.body(),
                "REQUEST_SECONDS", String.valueOf(request.limit().toSeconds()));
        try {
            var result = shell.apply(
                    host,
                    new Command(
                            "etcd-request",
                            REQUEST.text(),
                            environment,
                            request.limit().plus(MARGIN)));
            if (result.succeeded()) {
                return result.stdout();
            }
            var failure = ScriptReport.failure(request.what(), member.host(), result);
            throw FailureKind.ETCD.error(failure.what(), failure.where(), failure.why(), failure.next());
        } catch (HostException e) {
            throw new OperatorException(HostFailures.of(request.what(), e), e);
        }
    }
}
