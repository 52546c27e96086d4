package dev.kubeone.steps.rotation;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Encrypts all Secrets with the key in use. It cannot be skipped, because removing the other key would lose them. */
public final class RewriteSecrets implements Step<RewriteSecrets.Inputs>, ScriptStep {

    public record Inputs(String keySet) {}

    @Override
    public String title() {
        return "rewrite all Secrets and check them in etcd";
    }

    public Optional<PlannedStep> planned(HostView host, KeySet keys) {
        return Need.of(this, host, "no Secret may need the other key")
                .inputs(new Inputs(keys.word()))
                .timeoutSeconds(3600)
                .attempts(3)
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("rotation/rotation.sh", "encryption/encryption.sh", "etcd/etcd.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
