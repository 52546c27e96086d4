package dev.kubeone.manifests.fields;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SecretFieldsTest {
    /** Every new secret field must also be added to the client's PlantedSecrets, unless it excludes machines. */
    @Test
    void everySecretOfTheManifestIsListed() {
        assertThat(SecretFields.patterns())
                .containsExactly(
                        "controlPlane.hosts[].sshPrivateKeyPassphrase",
                        "controlPlane.hosts[].sudoPassword",
                        "staticWorkers.hosts[].sshPrivateKeyPassphrase",
                        "staticWorkers.hosts[].sudoPassword",
                        "cloudProvider.cloudConfig",
                        "cloudProvider.csiConfig",
                        "containerRuntime.containerd.registries{}.auth.username",
                        "containerRuntime.containerd.registries{}.auth.password",
                        "containerRuntime.containerd.registries{}.auth.auth",
                        "containerRuntime.containerd.registries{}.auth.identityToken",
                        "proxy.username",
                        "proxy.password",
                        "features.encryptionProviders.customEncryptionConfiguration",
                        "dynamicWorkers[].providerSpec.overwriteCloudConfig",
                        "helmReleases[].auth.username",
                        "helmReleases[].auth.password",
                        "files[].secret");
    }
}
