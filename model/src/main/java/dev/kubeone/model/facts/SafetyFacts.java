package dev.kubeone.model.facts;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Inputs to the checks of whether a cluster can be changed safely. Observed only for runs that change a running
 * cluster.
 *
 * @param budgets PodDisruptionBudgets that select at least one pod
 * @param unavailable Deployments and StatefulSets with unavailable replicas, such as "Deployment shop/web"
 * @param deprecatedApis deprecated API versions requested since an API server started
 * @param etcd one entry per queried control plane host
 * @param webhooks fail-closed admission webhooks that have no available backend
 * @param webhooksOnOneNode fail-closed webhooks that intercept their own backend pods, all of which run on one node
 * @param kubeadmSettings names and flags in the cluster's kubeadm configuration, such as "apiServer.extraArgs: v"
 * @param refusedPods the API error for creating a control plane-like pod in kube-system, or ""
 * @param forbiddenPods descriptions of pods that the drain policy does not allow to be evicted, by node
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
        Map<String, List<String>> forbiddenPods,
        Contents contents) {
    public static final SafetyFacts NONE = new SafetyFacts(
            List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), "", Map.of(), Contents.NONE);

    public SafetyFacts {
        budgets = List.copyOf(budgets);
        unavailable = List.copyOf(unavailable);
        deprecatedApis = List.copyOf(deprecatedApis);
        etcd = List.copyOf(etcd);
        forbiddenPods = Collections.unmodifiableMap(new TreeMap<>(forbiddenPods));
        webhooks = List.copyOf(webhooks);
        webhooksOnOneNode = List.copyOf(webhooksOnOneNode);
        kubeadmSettings = List.copyOf(kubeadmSettings);
    }

    /** Returns only what the workload gates need. */
    public static SafetyFacts ofWorkloads(List<String> unavailable) {
        return new SafetyFacts(
                List.of(),
                unavailable,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                "",
                Map.of(),
                Contents.NONE);
    }

    public SafetyFacts withEtcd(List<EtcdFacts> members) {
        return new SafetyFacts(
                budgets,
                unavailable,
                deprecatedApis,
                members,
                webhooks,
                webhooksOnOneNode,
                kubeadmSettings,
                refusedPods,
                forbiddenPods,
                contents);
    }

    /**
     * What runs in the cluster and affects a drain, an upgrade or the removal of a host.
     *
     * @param releasedBudgets the budgets that an operator controls, or whose pods it controls
     * @param localVolumes the bound volumes that only one node can use, by the name or hostname label of that node
     * @param dnsPlugins the plugins in CoreDNS's Corefile
     * @param dnsImage the image of CoreDNS, or ""
     */
    public record Contents(
            List<String> releasedBudgets,
            Map<String, List<String>> localVolumes,
            List<String> dnsPlugins,
            String dnsImage) {
        public static final Contents NONE = new Contents(List.of(), Map.of(), List.of(), "");

        public Contents {
            releasedBudgets = List.copyOf(releasedBudgets);
            localVolumes = Collections.unmodifiableMap(new TreeMap<>(localVolumes));
            dnsPlugins = List.copyOf(dnsPlugins);
        }
    }

    /**
     * A PodDisruptionBudget.
     *
     * @param name namespace and name, such as "shop/web"
     * @param rule such as "minAvailable 2"
     * @param allowed the number of disruptions currently allowed
     * @param healthy the number of healthy pods
     * @param wanted the minimum number of healthy pods
     * @param expected the number of pods that the budget covers
     * @param onlyNode the node that runs all of them, or ""
     */
    public record BudgetFacts(
            String name, String rule, int allowed, int healthy, int wanted, int expected, String onlyNode) {}

    /**
     * @param api group and version, such as "flowcontrol.apiserver.k8s.io/v1beta3"
     * @param removedIn the minor release that removes the API, such as "1.32"
     * @param host the control plane host whose API server received the request
     */
    public record ApiUse(String api, String resource, String removedIn, String host) {}

    /**
     * The state of an etcd member, observed from its host.
     *
     * @param problem why it is known to be unhealthy, or ""
     * @param members the number of started voting members in its member list
     * @param bytes the database size
     * @param alarms active alarms, such as "NOSPACE"
     * @param unlike differences between the members in its database and the membership in effect; etcd 3.6 uses the
     *     database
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
            unlike = List.copyOf(unlike);
            unknown = Collections.unmodifiableMap(new TreeMap<>(unknown));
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
