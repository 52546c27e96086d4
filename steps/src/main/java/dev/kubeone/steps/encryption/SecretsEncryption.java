package dev.kubeone.steps.encryption;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import java.util.List;

/** Encryption of Secrets at rest. */
public final class SecretsEncryption extends Feature {
    public SecretsEncryption() {
        super("secrets-encryption", DriftKind.files, "Secrets encrypted in etcd");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(
                new OnHost(HostPhase.BEFORE_CONTROL_PLANES, new DecryptSecrets()),
                new OnHost(HostPhase.AFTER_CONTROL_PLANES, new EncryptSecrets()));
    }
}
