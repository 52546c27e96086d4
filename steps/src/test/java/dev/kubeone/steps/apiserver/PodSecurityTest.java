package dev.kubeone.steps.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.steps.Example;
import java.util.List;
import org.junit.jupiter.api.Test;

class PodSecurityTest {
    private static KubeOneCluster manifest(String enforce, String warn) {
        var exemptions = new Features.Exemptions(List.of("monitoring"), List.of(), List.of("kata"));
        var usual = Example.manifest();
        return usual.toBuilder()
                .clusterNetwork(usual.clusterNetwork()
                        .with(new Cni(null, null, null, null, new Cni.Flannel(Cni.Flannel.VXLAN, null))))
                .features(Defaults.of(Features.class).toBuilder()
                        .podSecurity(new Features.PodSecurity(enforce, "privileged", warn, exemptions))
                        .build())
                .build();
    }

    @Test
    void theApiServerGetsItsDefaultsAndThePodNetworkIsSpared() {
        var files = ControlPlaneFiles.of(manifest("baseline", "restricted"), NamedFiles.NONE);

        assertThat(files).hasSize(2);
        assertThat(files.get(0).content()).contains("name: PodSecurity").contains("path: pod-security.yaml");
        assertThat(files.get(1).content()).isEqualTo("""
                ---
                apiVersion: pod-security.admission.config.k8s.io/v1
                kind: PodSecurityConfiguration
                defaults:
                  enforce: baseline
                  enforce-version: latest
                  audit: privileged
                  audit-version: latest
                  warn: restricted
                  warn-version: latest
                exemptions:
                  namespaces:
                  - kube-flannel
                  - kube-system
                  - monitoring
                  runtimeClasses:
                  - kata
                """);
    }

    @Test
    void whereNothingIsForbiddenThereIsNoFile() {
        assertThat(ControlPlaneFiles.of(manifest("privileged", "privileged"), NamedFiles.NONE))
                .isEmpty();
    }
}
