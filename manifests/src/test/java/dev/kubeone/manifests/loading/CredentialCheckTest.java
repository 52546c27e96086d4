package dev.kubeone.manifests.loading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.manifests.credentials.CredentialCatalog;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.CloudProvider.Hetzner;
import dev.kubeone.model.manifest.CloudProvider.Kubevirt;
import dev.kubeone.model.manifest.CloudProvider.None;
import dev.kubeone.model.manifest.CloudProvider.Openstack;
import dev.kubeone.model.manifest.CloudProvider.Plain;
import dev.kubeone.model.manifest.CloudProvider.VmwareCloudDirector;
import dev.kubeone.model.manifest.CloudProviderBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CredentialCheckTest {
    private static final Plain PLAIN = new Plain();

    private final Caller bare = new Caller(Map.of(), Path.of(""));

    @Test
    void everyProviderThatAManifestMayNameHasItsCredentialsInTheCatalog() {
        var all = provider(PLAIN, new Hetzner("", null), new None());

        assertThat(CredentialCatalog.bundled().providers()).containsExactlyInAnyOrderElementsOf(all.named());
    }

    @Test
    void theProviderIsTheBlockThatTheManifestHas() {
        var hetzner = provider(null, new Hetzner("", null), null);

        assertThatThrownBy(() -> CredentialCheck.require(hetzner, Map.of(), bare))
                .hasMessageContaining("credentials for hetzner")
                .hasMessageContaining("HCLOUD_TOKEN");
        assertThatCode(() -> CredentialCheck.require(hetzner, Map.of("HCLOUD_TOKEN", "t"), bare))
                .doesNotThrowAnyException();
        assertThatCode(() -> CredentialCheck.require(hetzner, Map.of("CCM_HCLOUD_TOKEN", "t"), bare))
                .doesNotThrowAnyException();
        assertThatCode(() -> CredentialCheck.require(provider(null, null, new None()), Map.of(), bare))
                .doesNotThrowAnyException();
        assertThatCode(() -> CredentialCheck.require(provider(null, null, null), Map.of(), bare))
                .doesNotThrowAnyException();
    }

    private static CloudProvider provider(Plain others, Hetzner hetzner, None none) {
        var provisioning = others == null ? null : new CloudProvider.Provisioning(Map.of());
        return CloudProviderBuilder.builder()
                .cloudConfig("")
                .csiConfig("")
                .secretProviderClassName("")
                .aws(others == null ? null : new CloudProvider.Aws("", null))
                .azure(provisioning)
                .digitalocean(provisioning)
                .gce(provisioning)
                .hetzner(hetzner)
                .kubevirt(others == null ? null : new Kubevirt("", false, false, null, List.of(), List.of()))
                .nutanix(others)
                .openstack(others == null ? null : new Openstack(null))
                .equinixmetal(others)
                .vmwareCloudDirector(others == null ? null : new VmwareCloudDirector("", ""))
                .vsphere(others)
                .none(none)
                .build();
    }
}
