package dev.kubeone.steps.endpoint;

import static dev.kubeone.steps.endpoint.EndpointCheck.ENDPOINT;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.FormerCluster;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the manifest's API endpoint with the cluster's. */
public final class EndpointGuards {
    private EndpointGuards() {}

    /** Blocks a run that would leave some kubeconfigs at another API endpoint than the manifest's. Only an apply moves them. */
    public static final class SameEndpoint extends HostGuard {

        @Override
        protected Optional<Problem> check(ClusterView view, HostView host) {
            return PreviousEndpoints.on(view, host)
                    .map(is -> new Problem(
                            "the cluster's API endpoint is https://" + is + ", but the manifest specifies https://"
                                    + view.manifest().controlPlaneEndpoint(),
                            "revert apiEndpoint, or change the endpoint with kubeone-client apply, which needs a working API server"
                                    + " and every host"));
        }
    }

    /** Warns that the run changes the API endpoint, which also happens if {@code apiEndpoint} is omitted by mistake. */
    public record EndpointChanges(boolean due) implements Guard {
        @Override
        public List<String> warnings(ClusterView view) {
            if (!due) {
                return List.of();
            }
            var host = view.manifest().apiEndpoint().host();
            var single = view.controlPlanes().size() > 1
                    && view.controlPlanes().stream()
                            .anyMatch(each -> List.of(
                                            each.config().publicAddress(),
                                            each.config().privateAddress())
                                    .contains(host));
            return List.of("the API endpoint changes from " + String.join(" and ", PreviousEndpoints.of(view)) + " to "
                    + view.manifest().controlPlaneEndpoint()
                    + (single
                            ? "; this is the address of one control plane, so the API will no longer survive its loss"
                            : ""));
        }
    }

    /**
     * Detects a manifest that was copied without changing its endpoint, which would point the new kubelets at the other
     * cluster.
     */
    public static final class EndpointUnused implements Guard {
        @Override
        public List<Blocker> blockers(ClusterView view) {
            return exists(view)
                            || view.servingHosts().stream()
                                    .noneMatch(host ->
                                            EndpointCheck.ENDPOINT.of(host).apiResponds())
                    ? List.of()
                    : List.of(blocker(
                            "",
                            "an API server that is on none of the manifest's hosts responds at the endpoint "
                                    + view.manifest().controlPlaneEndpoint(),
                            "if it belongs to another cluster, choose another apiEndpoint, or point the load balancer at the hosts in this manifest; "
                                    + FormerCluster.IF_OWN));
        }

        private static boolean exists(ClusterView view) {
            return view.facts().api().reachable()
                    || view.servingHosts().stream()
                            .anyMatch(host -> !host.facts().reachable()
                                    || host.facts().cluster().any());
        }
    }

    /**
     * Checks that all hosts resolve the API endpoint to the same address and not to loopback. Some OS images add names to
     * /etc/hosts.
     */
    public static final class EndpointAddress implements Guard {
        @Override
        public List<Blocker> blockers(ClusterView view) {
            var endpoint = view.manifest().apiEndpoint().host();
            var unknown = view.servingHosts().stream()
                    .filter(host -> ENDPOINT.of(host).addresses().contains(""))
                    .map(host -> blocker(
                            host.name(),
                            "the host cannot resolve the API endpoint " + endpoint,
                            "add a DNS record for it, or an entry in /etc/hosts on every host"));
            var own = view.servingHosts().stream()
                    .filter(host ->
                            !(host.controlPlane() && view.controlPlanes().size() == 1))
                    .filter(host -> addresses(host).matches("(.* )?(127[.]|::1( |$)).*"))
                    .map(host -> blocker(
                            host.name(),
                            "the API endpoint " + endpoint + " resolves to " + addresses(host)
                                    + ", which is the host itself",
                            "fix its entry in /etc/hosts on the host"));
            return Stream.concat(unknown, own).toList();
        }

        @Override
        public List<String> warnings(ClusterView view) {
            var hosts = view.servingHosts().stream()
                    .filter(host -> !addresses(host).isEmpty())
                    .collect(Collectors.groupingBy(
                            EndpointAddress::addresses,
                            TreeMap::new,
                            Collectors.mapping(HostView::name, Collectors.joining(", "))));
            return hosts.size() < 2
                    ? List.of()
                    : List.of(
                            "the API endpoint " + view.manifest().apiEndpoint().host()
                                    + " resolves to different addresses: "
                                    + hosts.entrySet().stream()
                                            .map(entry -> entry.getKey() + " on " + entry.getValue())
                                            .collect(Collectors.joining("; ")));
        }

        private static String addresses(HostView host) {
            return ENDPOINT.of(host).addresses().stream().sorted().collect(Collectors.joining(" "));
        }
    }
}
