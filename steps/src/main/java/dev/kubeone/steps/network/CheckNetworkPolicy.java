package dev.kubeone.steps.network;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.hosts.Command;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.addons.objects.ObjectSet;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.pods.PolicyProbe;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptReport;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Proves that the node enforces NetworkPolicies: a new pod reaches a CoreDNS pod, does not while a policy denies its egress,
 * and does again afterwards. Egress is enforced on the pod's own node, so each node is checked by its own pod.
 */
@Does(value = "check that a deny policy blocks traffic", gate = true)
public final class CheckNetworkPolicy implements HostStep<CheckNetworkPolicy.Inputs> {
    private static final Duration STARTS = Duration.ofMinutes(3);
    private static final Duration TAKES_EFFECT = Duration.ofMinutes(1);
    private static final Duration QUERY = Duration.ofSeconds(30);
    private static final String SCRIPT =
            Script.file("network/policy-probe.sh").with("network/in-pod.sh").text();

    /**
     * @param image the image of the probe pod
     * @param component the pod network that is expected to enforce policies
     */
    public record Inputs(String node, String image, String dnsName, String component) {}

    /**
     * Returns the built-in pod network if it enforces policies. The capabilities of a user-managed network are unknown.
     */
    public static Optional<ObjectSet> enforcer(ClusterView view) {
        return view.components().stream()
                .filter(set -> !set.own()
                        && ComponentCatalog.bundled()
                                .find(set.name())
                                .filter(Component::enforcesNetworkPolicies)
                                .isPresent())
                .findFirst();
    }

    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return false;
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var manifest = view.manifest();
        return enforcer(view)
                .flatMap(network -> Need.of(this, host, network.name() + " must enforce NetworkPolicies")
                        .inputs(new Inputs(
                                host.nodeName(),
                                manifest.containerRuntime().containerd().sandboxImage(),
                                "kubernetes.default.svc."
                                        + manifest.clusterNetwork().serviceDomainName(),
                                network.name()))
                        .timeoutSeconds(720)
                        .attempts(2)
                        .skippable()
                        .interruptible()
                        .planned());
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        try (var api = context.api()) {
            var probe = api.probes().startForPolicy(inputs.node(), inputs.image());
            try {
                return check(context, inputs, api, probe);
            } finally {
                // A cancel interrupts the step, and an interrupted thread cannot call the API.
                var interrupted = Thread.interrupted();
                try {
                    probe.close();
                } finally {
                    if (interrupted) {
                        Thread.currentThread().interrupt();
                    }
                }
            }
        }
    }

    private StepResult check(StepContext context, Inputs inputs, ClusterApi api, PolicyProbe probe) {
        var allowing = probe.allowedBy();
        if (!allowing.isEmpty()) {
            var warning = "could not check that NetworkPolicies are enforced: NetworkPolicy "
                    + String.join(", ", allowing) + " in kube-system allows egress from the probe pod";
            return new StepResult(false, warning, 0, List.of(warning));
        }
        var progress = context.progress();
        progress.await("a pod to run on " + inputs.node(), STARTS, probe::whyNotRunning);
        progress.await(
                "CoreDNS",
                STARTS,
                () -> server(api, inputs.node()).isPresent() ? Optional.empty() : Optional.of("no pod is ready"));
        var server = server(api, inputs.node()).orElseThrow(() -> failure(inputs, "CoreDNS no longer has a ready pod"));
        var query = new Query(context, probe.uid(), server, inputs.dnsName());
        progress.await("a response without a policy", TAKES_EFFECT, query::whySilent);
        probe.deny();
        progress.await(
                inputs.component() + " to enforce a deny policy on " + inputs.node(),
                TAKES_EFFECT,
                () -> query.whySilent().isPresent()
                        ? Optional.empty()
                        : Optional.of("the probe pod still reaches " + query.target()));
        // Silence alone proves nothing: the network may have failed in the meantime.
        probe.allow();
        progress.await("a response after the policy was deleted", TAKES_EFFECT, query::whySilent);
        return new StepResult(false, "a deny policy blocks traffic to " + query.target(), 0);
    }

    private OperatorException failure(Inputs inputs, String why) {
        return FailureKind.RUNTIME.error(title(), inputs.node(), why, "fix the cause, then retry");
    }

    /** "node=address" of a CoreDNS pod, on another node if there is one. */
    private static Optional<String> server(ClusterApi api, String node) {
        var pods = api.services().podsElsewhere("kube-system", "kube-dns", "");
        return pods.stream()
                .filter(pod -> !pod.startsWith(node + "="))
                .findFirst()
                .or(() -> pods.stream().findFirst());
    }

    private record Query(StepContext context, String podUid, String server, String name) {
        String target() {
            return "the CoreDNS pod on " + server.substring(0, server.indexOf('='));
        }

        Optional<String> whySilent() {
            var environment =
                    Map.of("POD_UID", podUid, "SERVER", server.substring(server.indexOf('=') + 1), "DNS_NAME", name);
            var result = context.session().run(new Command("policy-probe", SCRIPT, environment, QUERY));
            if (!result.succeeded()) {
                throw new OperatorException(ScriptReport.failure(
                        "query DNS from a pod", context.input().step().host(), result));
            }
            return result.stdout().strip().equals("silent")
                    ? Optional.of("the probe pod gets no response from " + target())
                    : Optional.empty();
        }
    }
}
