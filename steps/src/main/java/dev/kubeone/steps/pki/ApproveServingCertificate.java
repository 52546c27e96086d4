package dev.kubeone.steps.pki;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.adoption.AdoptionCheck;
import dev.kubeone.steps.cloud.CloudAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.ServingCertificate;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Approves the kubelet's serving certificate, which is used for logs, exec and metrics. Kubernetes does not approve it
 * automatically, because a client with node credentials could request any name.
 */
@Does("approve kubelet serving certificate")
public final class ApproveServingCertificate implements HostStep<ApproveServingCertificate.Inputs> {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration LOOK = Duration.ofSeconds(20);

    /**
     * @param names the names and addresses that the certificate may contain
     * @param reserved the addresses that it must not contain even if the node reports them; empty if the node's
     *     addresses are not used. They are with a cloud controller manager, and for a control plane's second address.
     */
    public record Inputs(String node, List<String> names, Optional<List<String>> reserved) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        if (host.member()
                && !host.facts().cluster().awaitsCertificate()
                && !AdoptionCheck.ADOPTION.of(host).selfSignedKubelet()) {
            return Optional.empty();
        }
        return planned(view, host, "no valid serving certificate");
    }

    /** Plans the step for a kubelet that an earlier step makes request a certificate. */
    public Optional<PlannedStep> planned(ClusterView view, HostView host, String reason) {
        return Need.of(this, host, reason)
                .inputs(new Inputs(
                        host.nodeName(),
                        names(host),
                        view.manifest().cloudProvider().external() || host.hasSecondAddress()
                                ? Optional.of(CloudAddresses.of(view, host).reserved())
                                : Optional.empty()))
                .timeoutSeconds(180)
                .attempts(5)
                .skippable()
                .planned();
    }

    private static List<String> names(HostView host) {
        var names = new TreeSet<>(host.config().ipv6Addresses());
        names.addAll(List.of(
                host.nodeName(), host.config().publicAddress(), host.config().privateAddress()));
        return List.copyOf(names);
    }

    private static boolean servesOn(StepContext context) {
        try {
            var script =
                    Script.file("pki/serves-on.sh").with("pki/certificates.sh").withoutPrelude();
            var answer = context.session().run(new Command("serves-on", script, Map.of(), LOOK));
            return answer.stdout().strip().equals("yes");
        } catch (HostException e) {
            throw new OperatorException(HostFailures.of("check the kubelet serving certificate", e));
        }
    }

    private static Set<String> names(ClusterApi api, Inputs inputs) {
        var names = new TreeSet<>(inputs.names());
        inputs.reserved()
                .map(CloudAddresses::new)
                .ifPresent(cloud ->
                        names.addAll(cloud.on(inputs.node(), api.facts().nodes())));
        return names;
    }

    /**
     * Waits until the kubelet has its certificate. A kubelet that is restarted earlier, as it is at the end of "kubeadm
     * init", generates a new key and a new request.
     */
    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var changed = new AtomicBoolean();
        // Open a new connection for each check. A client for a previous cluster on the same host never trusts this
        // cluster's CA.
        context.progress().await("the kubelet on " + inputs.node() + " to get its certificate", LIMIT, () -> {
            try (var api = context.api()) {
                var answer = api.nodes().approveServing(inputs.node(), names(api, inputs));
                if (answer == ServingCertificate.APPROVED) {
                    changed.set(true);
                }
                if (servesOn(context)) {
                    return Optional.empty();
                }
                return Optional.of(
                        answer == ServingCertificate.NOT_ASKED
                                ? "the kubelet has not requested one yet"
                                : "the request is approved, but the kubelet has not received it yet");
            }
        });
        return new StepResult(
                changed.get(), changed.get() ? "the requested names match the host" : "already approved", 0);
    }
}
