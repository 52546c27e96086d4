package dev.kubeone.model.facts;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What decides whether a running cluster can be worked on safely. Observed only for runs that change a running cluster.
 *
 * @param budgets PodDisruptionBudgets that are for any pod
 * @param unavailable Deployments and StatefulSets that do not have all their replicas: "Deployment shop/web"
 * @param deprecatedApis deprecated API versions that somebody has asked an API server for since it started
 * @param etcd one entry a control plane that was asked
 * @param webhooks admission webhooks that refuse what they are not asked about, and that nobody answers for
 * @param webhooksOnOneNode such webhooks that check the pods that serve them, all of which are on one node
 * @param kubeadmSettings names and flags that kubeadm's own configuration of the cluster has: "apiServer.extraArgs: v"
 * @param refusedPods what the API says against pods like those of the control plane in kube-system, or ""
 * @param forbiddenPods by node, pods that the drain policy does not let go: "no controller would start shop/debug again, …"
 */
public record SafetyFacts(
        List<BudgetFacts> budgets,
        List<String> unavailable,
        List<ApiUse> deprecatedApis,
        List<EtcdFacts> etcd,
        List<String> webhooks,
        List<String> webhooksOnOneNode,
        List<String> kubeadmSettings,
        String refusedPods,
        Map<String, List<String>> forbiddenPods) {
    public static final SafetyFacts NONE =
            new SafetyFacts(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), "", Map.of());

    public SafetyFacts {
        budgets = budgets == null ? List.of() : List.copyOf(budgets);
        unavailable = unavailable == null ? List.of() : List.copyOf(unavailable);
        deprecatedApis = deprecatedApis == null ? List.of() : List.copyOf(deprecatedApis);
        etcd = etcd == null ? List.of() : List.copyOf(etcd);
        // Facts of older histories have none of these.
        refusedPods = refusedPods == null ? "" : refusedPods;
        forbiddenPods = forbiddenPods == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(forbiddenPods));
        webhooks = webhooks == null ? List.of() : List.copyOf(webhooks);
        webhooksOnOneNode = webhooksOnOneNode == null ? List.of() : List.copyOf(webhooksOnOneNode);
        kubeadmSettings = kubeadmSettings == null ? List.of() : List.copyOf(kubeadmSettings);
    }

    /**
     * A PodDisruptionBudget.
     *
     * @param name with its namespace: "shop/web"
     * @param rule what it demands, in its own words: "minAvailable 2"
     * @param allowed how many pods may be evicted now
     * @param healthy how many of its pods are healthy
     * @param wanted how many must stay healthy
     * @param expected how many pods it is for
     */
    public record BudgetFacts(String name, String rule, int allowed, int healthy, int wanted, int expected) {}

    /**
     * @param api group and version: "flowcontrol.apiserver.k8s.io/v1beta3"
     * @param removedIn the minor release that no longer has it: "1.32"
     * @param host the control plane whose API server was asked
     */
    public record ApiUse(String api, String resource, String removedIn, String host) {}

    /**
     * One etcd member as its own host sees it.
     *
     * @param problem why it is known to be unhealthy, or ""
     * @param members how many started voting members it knows
     * @param bytes size of its database
     * @param alarms alarms that it knows of: "NOSPACE"
     * @param unlike how the members in its database differ from those that it goes by; etcd 3.6 goes by the database
     * @param unknown probes on the host that failed or timed out, with the reason
     */
    public record EtcdFacts(
            String host,
            String problem,
            int members,
            long bytes,
            List<String> alarms,
            List<String> unlike,
            Map<Probe, String> unknown) {
        public EtcdFacts {
            alarms = List.copyOf(alarms);
            unlike = unlike == null ? List.of() : List.copyOf(unlike);
            unknown = unknown == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(unknown));
        }

        /** Why a probe has no result, or empty if it has one. */
        public Optional<String> whyUnknown(Probe probe) {
            return Optional.ofNullable(unknown.get(probe));
        }
    }

    /** What is probed on a control plane. */
    public enum Probe {
        /** Health, members, size and alarms of etcd. */
        MEMBER,
        /** The members in the database file of etcd 3.5. */
        DATABASE,
        /** The API server's metrics of deprecated APIs. */
        API_METRICS
    }
}
