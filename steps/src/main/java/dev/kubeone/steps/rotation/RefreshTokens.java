package dev.kubeone.steps.rotation;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Makes a kubelet replace the service account tokens of its pods, which would otherwise take up to a day. */
@Does("refresh the tokens of pods")
@Uses({"pki/certificates.sh", "kubelet/kubelet-says.sh"})
public final class RefreshTokens implements ScriptStep<RefreshTokens.Inputs> {
    private static final String TOKEN_KEY = "TOKEN_KEY";

    public record Inputs() {}

    public Optional<PlannedStep> planned(HostView host) {
        return Need.of(this, host, "restarts the kubelet, but no pod")
                .inputs(new Inputs())
                .timeoutSeconds(420)
                .attempts(3)
                .skippable()
                .mayInterrupt()
                .planned();
    }

    @Override
    public Set<String> secrets() {
        return Set.of(TOKEN_KEY);
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(
                script(""),
                inputs,
                () -> Map.of(TOKEN_KEY, new Secret(CredentialFacts.read(context).tokenKey())));
    }
}
