package dev.kubeone.steps.rotation;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Encrypts all Secrets with the key in use. It cannot be skipped, because removing the other key would lose them. */
@Does("rewrite all Secrets and check them in etcd")
@Uses({"rotation/rotation.sh", "encryption/encryption.sh", "etcd/etcd.sh"})
public final class RewriteSecrets implements ScriptStep<RewriteSecrets.Inputs> {

    public record Inputs(String keySet) {}

    public Optional<PlannedStep> planned(HostView host, KeySet keys) {
        return Need.of(this, host, "no Secret may need the other key")
                .inputs(new Inputs(keys.word()))
                .timeoutSeconds(3600)
                .attempts(3)
                .planned();
    }
}
