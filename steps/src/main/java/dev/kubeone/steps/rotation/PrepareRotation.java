package dev.kubeone.steps.rotation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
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

/** Generates the new credential on one control plane, and copies it to the others through the worker's memory. */
@Does("prepare the new credential")
@Uses({"rotation/rotation.sh", "encryption/encryption.sh"})
public final class PrepareRotation implements ScriptStep<PrepareRotation.Inputs> {
    private static final String ARCHIVE = "ROTATION_ARCHIVE";

    public record Inputs(String credential, String kubeadmConfig) {}

    /** Control planes must run this step one at a time. */
    public Optional<PlannedStep> planned(ClusterView view, HostView host, Credential credential) {
        return Need.of(this, host, "the host does not have the new " + credential.title())
                .title("prepare the new " + credential.title())
                .inputs(new Inputs(credential.word(), new KubeadmConfig(view).upgrade(host)))
                .timeoutSeconds(180)
                .planned();
    }

    @Override
    public Set<String> secrets() {
        return Set.of(
                ARCHIVE,
                EncryptionKeys.TRUSTED,
                EncryptionKeys.SWITCHED,
                EncryptionKeys.OLD_PREFIX,
                EncryptionKeys.NEW_KEY);
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs, () -> copiedOrGenerated(context, inputs));
    }

    /** Fails if a control plane cannot be read, because it might have a different new credential. */
    private static Map<String, Secret> copiedOrGenerated(StepContext context, Inputs inputs) {
        for (var host : context.input().controlPlanes()) {
            var archive =
                    HostReads.output(context::session, host, "rotation/read-rotation.sh", "read the new credential");
            if (!archive.isEmpty()) {
                return Map.of(ARCHIVE, new Secret(archive));
            }
        }
        if (!inputs.credential().equals(Credential.ENCRYPTION_KEY.word())) {
            return Map.of();
        }
        var encoded = HostReads.output(
                context::session,
                context.input().target(),
                "encryption/read-encryption.sh",
                "read the encryption configuration");
        return EncryptionKeys.rotated(new String(Base64.getDecoder().decode(encoded), UTF_8));
    }
}
