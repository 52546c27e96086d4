package dev.kubeone.steps.health;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ComponentFacts;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.health.ClusterHealth;
import dev.kubeone.model.health.ClusterHealth.Api;
import dev.kubeone.model.health.ClusterHealth.Component;
import dev.kubeone.model.health.ClusterHealth.StaticPod;
import dev.kubeone.model.health.Condition;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.etcd.report.MemberReport;
import dev.kubeone.steps.etcd.report.MemberReports;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.kubernetes.ClusterApis;
import dev.kubeone.steps.kubernetes.pods.Workload;
import dev.kubeone.steps.pki.PrintedCertificate;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Parallel;
import dev.kubeone.steps.step.ScriptReport;
import dev.kubeone.steps.updates.UpdatesCheck;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks a cluster over SSH and its API. It writes nothing, and relies on no record of an earlier run.
 *
 * @param clock decides whether a certificate has expired
 */
public record HealthObserver(Hosts hosts, ClusterApis apis, Clock clock) {
    static final Script SCRIPT =
            UpdatesCheck.withRebootReasons(MemberReport.printedBy(Script.file("health/host-health.sh")
                    .with(PrintedCertificate.FUNCTIONS)
                    .with("upkeep/timer.sh")));

    /** More than the sum of the limits of the script's probes. */
    private static final Duration LIMIT = Duration.ofSeconds(50);

    private static final int MOST_AT_ONCE = 50;

    private record ApiReport(ApiFacts facts, List<Workload> workloads, Condition condition) {
        static ApiReport unknown(String reason) {
            return new ApiReport(ApiFacts.NONE, List.of(), Condition.unknown(reason));
        }
    }

    public ClusterHealth observe(KubeOneCluster manifest) throws InterruptedException {
        var reports = Parallel.map(
                MOST_AT_ONCE,
                manifest.hosts(),
                host -> report(host, manifest.controlPlane().hosts().contains(host)));
        var controlPlanes = reports.stream().filter(HostReport::controlPlane).toList();
        var api = api(controlPlanes);
        return new ClusterHealth(
                        manifest.name(),
                        new Api(api.facts().version(), api.condition()),
                        reports.stream()
                                .flatMap(host -> Stream.ofNullable(host.failure()))
                                .toList(),
                        NodeHealth.of(reports, api.facts()),
                        controlPlanes.stream()
                                .flatMap(HealthObserver::staticPods)
                                .toList(),
                        etcd(manifest.name(), controlPlanes),
                        api.workloads().stream()
                                .sorted(Comparator.comparing(Workload::key))
                                .map(HealthObserver::component)
                                .toList(),
                        reports.stream()
                                .flatMap(host -> CertificateHealth.of(host, clock.instant()))
                                .toList(),
                        null,
                        List.of(),
                        "")
                .withRebootRequired(reports.stream()
                        .filter(HostReport::rebootRequired)
                        .map(HostReport::name)
                        .toList());
    }

    private HostReport report(HostConfig host, boolean controlPlane) {
        var what = "check the host";
        var command =
                new Command("host-health", SCRIPT.text(), Map.of("CONTROL_PLANE", String.valueOf(controlPlane)), LIMIT);
        try {
            var result = hosts.session(HostAddresses.of(host)).run(command);
            return result.succeeded()
                    ? HostReport.of(host, controlPlane, result.stdout())
                    : HostReport.failed(host, controlPlane, ScriptReport.failure(what, host.displayName(), result));
        } catch (HostException e) {
            return HostReport.failed(host, controlPlane, HostFailures.of(what, e));
        }
    }

    private ApiReport api(List<HostReport> controlPlanes) {
        var best = controlPlanes.stream()
                .filter(HostReport::hasAdminConf)
                .min(Comparator.comparing(
                        host -> host.condition("kube-apiserver").health()));
        if (best.isEmpty()) {
            return ApiReport.unknown("no reachable control plane has /etc/kubernetes/admin.conf");
        }
        try (var api = apis.connect(List.of(best.get().host()))) {
            return new ApiReport(api.facts(), api.workloads().ofSystem(), Condition.HEALTHY);
        } catch (OperatorException e) {
            return ApiReport.unknown(e.failure().why());
        }
    }

    /** Returns a member for each host, followed by the members that belong to none of them. */
    static List<ClusterHealth.EtcdMember> etcd(String cluster, List<HostReport> controlPlanes) {
        var status = new MemberReports(controlPlanes.stream()
                        .map(host -> new MemberReports.OnHost(host.host(), host.etcd()))
                        .toList())
                .status(cluster);
        return status.members().stream()
                .map(member -> new ClusterHealth.EtcdMember(
                        member.name().isEmpty() ? String.join(",", member.peerUrls()) : member.name(),
                        member.host(),
                        member.id(),
                        member.role(),
                        member.version().isEmpty() ? imageVersion(member.host(), controlPlanes) : member.version(),
                        member.healthy() && status.raised(EtcdAlarm.NOSPACE)
                                ? Condition.unhealthy("its health check failed: ALARM NOSPACE")
                                : member.condition()))
                .toList();
    }

    private static String imageVersion(String name, List<HostReport> controlPlanes) {
        return controlPlanes.stream()
                .filter(host -> host.name().equals(name))
                .map(host -> host.version("etcd").replaceFirst("-\\d+$", ""))
                .findFirst()
                .orElse("");
    }

    private static Stream<StaticPod> staticPods(HostReport host) {
        return Stream.concat(
                        ComponentFacts.OF_KUBERNETES.stream(),
                        Stream.of("upkeep").filter(host::checked))
                .map(name -> new StaticPod(host.name(), name, host.version(name), host.condition(name)));
    }

    private static Component component(Workload workload) {
        var reason = workload.refused().isEmpty() ? "not all replicas are available" : workload.refused();
        return new Component(
                workload.key(),
                workload.available(),
                workload.wanted(),
                workload.whole() ? Condition.HEALTHY : Condition.unhealthy(reason));
    }
}
