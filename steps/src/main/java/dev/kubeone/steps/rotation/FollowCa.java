package dev.kubeone.steps.rotation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gives a kubelet the CAs of the control planes, and certificates from the one that signs. */
@Does("update the kubelet's CAs and certificates")
@Uses({"pki/bundle.sh", "kubelet/kubelet-says.sh", "kubelet/respawn.sh", "pki/user-pods.sh"})
public final class FollowCa implements ScriptStep<FollowCa.Inputs> {
    private static final String CA_DATA = "CA_DATA";

    public record Inputs(String node) {}

    public Optional<PlannedStep> planned(HostView host) {
        return Need.of(this, host, "the kubelet restarts if they differ from the control planes' CAs")
                .inputs(new Inputs(host.nodeName()))
                .timeoutSeconds(420)
                .mayInterrupt()
                .planned();
    }

    @Override
    public Set<String> secrets() {
        return Set.of(CA_DATA);
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs, () -> {
            var first = context.input().controlPlanes().get(0);
            var bundle = HostReads.output(context::session, first, "pki/read-ca.sh", "read the cluster's CA");
            return Map.of(CA_DATA, new Secret(Base64.getEncoder().encodeToString(bundle.getBytes(UTF_8))));
        });
    }
}
