package dev.kubeone.steps.observe;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.SafetyFacts;
import dev.kubeone.model.facts.SafetyFacts.BudgetFacts;
import dev.kubeone.model.manifest.DrainPolicy;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.drain.Drain;
import dev.kubeone.steps.etcd.report.MemberReport;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.kubeadm.KubeadmSettings;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.pods.Budget;
import dev.kubeone.steps.kubernetes.pods.NodePod;
import dev.kubeone.steps.kubernetes.pods.Workload;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Parallel;
import dev.kubeone.steps.step.Reads;
import dev.kubeone.steps.step.ScriptReport;
import dev.kubeone.steps.versions.DnsMigration;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects the facts that determine whether a running cluster can be changed safely. */
public record SafetyObserver(Hosts hosts) {
    /** More than the sum of the limits of the script's probes. */
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Limits the size of the facts, which are stored in histories. */
    private static final int MOST = 500;

    /** @param controlPlanes the control planes that have the cluster's credentials */
    public SafetyFacts observe(
            ClusterApi api, List<NodeFacts> nodes, List<HostConfig> controlPlanes, DrainPolicy drain) {
        try (var reads = new Reads()) {
            var unavailable = reads.start(() -> unavailable(api));
            var withoutServer = reads.start(api.workloads()::webhooksWithoutServer);
            var onOneNode = reads.start(api.workloads()::webhooksOnOneNode);
            var settings = reads.start(() -> kubeadmSettings(api));
            var refusal = reads.start(api.workloads()::whyNoControlPlanePods);
            var states = reads.start(() -> states(controlPlanes));
            var pods = api.drains().podsOn(nodes.stream().map(NodeFacts::name).toList());
            var budgets = api.drains().budgets();
            var contents = contents(
                    api, budgets, pods.values().stream().flatMap(List::stream).toList());
            return new SafetyFacts(
                    budgets(budgets, pods),
                    unavailable.get(),
                    states.get().stream()
                            .flatMap(state -> state.deprecatedApis().stream())
                            .toList(),
                    states.get().stream().map(ControlPlaneState::etcd).toList(),
                    withoutServer.get(),
                    onOneNode.get(),
                    settings.get(),
                    refusal.get(),
                    forbidden(pods, drain),
                    contents);
        }
    }

    /** Only the state of etcd, which needs nothing but SSH. */
    public SafetyFacts withoutApi(List<HostConfig> controlPlanes) {
        var etcd = states(controlPlanes).stream().map(ControlPlaneState::etcd).toList();
        return SafetyFacts.NONE.withEtcd(etcd);
    }

    private static Map<String, List<String>> forbidden(Map<String, List<NodePod>> pods, DrainPolicy policy) {
        var found = new TreeMap<String, List<String>>();
        pods.forEach((node, there) -> found.put(node, Drain.forbidden(there, policy)));
        found.values().removeIf(List::isEmpty);
        return found;
    }

    private static SafetyFacts.Contents contents(ClusterApi api, List<Budget> budgets, List<NodePod> pods) {
        var released = budgets.stream()
                .filter(budget -> budget.allowed() == 0 && budget.mayBeReleased(pods))
                .map(Budget::key)
                .sorted()
                .limit(MOST)
                .toList();
        return new SafetyFacts.Contents(
                released,
                api.drains().localVolumes(),
                DnsMigration.plugins(api.controlPlanes().corefile()),
                api.controlPlanes().dnsImage());
    }

    /** In parallel, so that slow hosts do not add up to the activity's timeout. */
    List<ControlPlaneState> states(List<HostConfig> controlPlanes) {
        try {
            return Parallel.map(Math.max(1, controlPlanes.size()), controlPlanes, host -> {
                var state = state(host);
                return state.conclusive() ? state : state(host);
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HostException(
                    HostException.Kind.UNREACHABLE, "", "checking the control planes was interrupted", "retry", e);
        }
    }

    private ControlPlaneState state(HostConfig host) {
        var script = MemberReport.printedBy(Script.file("observe/control-plane-state.sh"))
                .with("etcd/etcd-store.sh")
                .text();
        try {
            var result = hosts.session(HostAddresses.of(host))
                    .run(new Command("control-plane-state", script, Map.of(), LIMIT));
            return result.succeeded()
                    ? new ControlPlaneState(host.displayName(), result.stdout())
                    : ControlPlaneState.unknown(
                            host.displayName(),
                            ScriptReport.failure("check the control plane", host.displayName(), result)
                                    .why());
        } catch (HostException e) {
            return ControlPlaneState.unknown(host.displayName(), e.getMessage());
        }
    }

    /** Ignores a configuration that cannot be parsed, because kubeadm rejects the upgrade with its own error. */
    private static List<String> kubeadmSettings(ClusterApi api) {
        try {
            return KubeadmSettings.of(
                    api.controlPlanes().kubeadmConfiguration(),
                    api.controlPlanes().kubeletConfiguration());
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    private static List<BudgetFacts> budgets(List<Budget> budgets, Map<String, List<NodePod>> pods) {
        return budgets.stream()
                .filter(budget -> budget.expected() > 0)
                .sorted(Comparator.comparing(Budget::key))
                .limit(MOST)
                .map(budget -> new BudgetFacts(
                        budget.key(),
                        budget.rule(),
                        budget.allowed(),
                        budget.healthy(),
                        budget.wanted(),
                        budget.expected(),
                        onlyNode(budget, pods)))
                .toList();
    }

    private static String onlyNode(Budget budget, Map<String, List<NodePod>> pods) {
        var nodes = pods.entrySet().stream()
                .filter(node -> node.getValue().stream().anyMatch(budget::covers))
                .limit(2)
                .toList();
        return nodes.size() == 1 ? nodes.get(0).getKey() : "";
    }

    public static List<String> unavailable(ClusterApi api) {
        return api.workloads().all().stream()
                .filter(workload -> !workload.whole())
                .map(Workload::key)
                .sorted()
                .limit(MOST)
                .toList();
    }
}
