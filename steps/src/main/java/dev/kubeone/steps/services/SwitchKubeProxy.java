package dev.kubeone.steps.services;

import dev.kubeone.hosts.Command;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeProxyDocument;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.InputCodec;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptReport;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Changes the mode of one node's kube-proxy. Its pods share a ConfigMap, but read it only when they start, so the other nodes keep
 * their mode. {@link ConfigureKubeProxy} follows, with the other settings and the nodes that are not in the manifest.
 */
@Does("change kube-proxy's mode")
@Uses({"check/curl.sh", "services/service-probe.sh", "kubelet/own-pods.sh"})
public final class SwitchKubeProxy implements HostScript<SwitchKubeProxy.Inputs> {
    private static final Duration RETURN = Duration.ofMinutes(6);

    /** @param settings the fields of the configuration that belong to the new mode */
    public record Inputs(Environment change, Map<String, Object> settings) {}

    public record Environment(String node, String from, String to, String services) {}

    /** Returns empty if the mode is left to the user. */
    static Optional<String> wantedMode(ClusterView view) {
        var proxy = view.manifest().clusterNetwork().kubeProxy();
        var managed = KubeProxyDocument.stated(view.manifest()).containsKey("mode")
                || ConfigureKubeProxy.recorded(view).contains("/mode");
        return Optional.of(proxy.mode()).filter(any -> managed && !proxy.skipInstallation());
    }

    /** Returns the mode that the host leaves. */
    static Optional<String> previousMode(ClusterView view, HostView host) {
        return wantedMode(view)
                .flatMap(wanted -> ServicesCheck.SERVICES
                        .of(host)
                        .proxyMode()
                        .filter(mode -> host.member() && !mode.equals(wanted)));
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var network = view.manifest().clusterNetwork();
        var to = network.kubeProxy().mode();
        return previousMode(view, host).flatMap(from -> {
            var settings = new TreeMap<>(KubeProxyDocument.stated(view.manifest()));
            settings.keySet().retainAll(Set.of(to));
            settings.put("mode", to);
            return Need.of(this, host, Difference.of("kube-proxy's mode", from, to))
                    .inputs(new Inputs(new Environment(host.nodeName(), from, to, network.serviceSubnet()), settings))
                    .timeoutSeconds(900)
                    .mayInterrupt()
                    .planned();
        });
    }

    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return false;
    }

    @Override
    public Class<Environment> environment() {
        return Environment.class;
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        store(context, inputs.settings());
        try {
            return context.runJob(script(""), inputs.change());
        } catch (OperatorException e) {
            throw e.failure().kind() == FailureKind.WAITING_FOR_DECISION ? revert(context, inputs.change(), e) : e;
        }
    }

    /** This is not a job, whose success would count as the step's in a retry. */
    private OperatorException revert(StepContext context, Environment change, OperatorException cause) {
        store(context, Map.of("mode", change.from()));
        var back = new Environment(change.node(), change.to(), change.from(), change.services());
        var result = context.session()
                .run(new Command("revert-kube-proxy", script("").text(), InputCodec.write(back), RETURN));
        var failure = cause.failure();
        var outcome = result.succeeded()
                ? "The node has returned to " + change.from() + " mode"
                : "The node could not return to " + change.from() + " mode: "
                        + ScriptReport.failure(title(), failure.where(), result).why();
        return failure.kind()
                .error(
                        failure.what(),
                        failure.where(),
                        failure.why() + ". " + outcome,
                        "fix the cause on the host, then retry; or cancel this run, set clusterNetwork.kubeProxy to {"
                                + change.from() + ": {}}, and run kubeone-client apply",
                        cause);
    }

    private static void store(StepContext context, Map<String, Object> settings) {
        try (var api = context.api()) {
            api.kubeadmAddons().storeKubeProxySettings(settings);
        }
    }
}
