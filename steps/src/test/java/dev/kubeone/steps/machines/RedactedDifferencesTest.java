package dev.kubeone.steps.machines;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.model.plan.Difference;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Plans are stored in workflow histories, so they must not contain a provider secret's old or new value. */
class RedactedDifferencesTest {
    private static final String PROVIDER = "spec.template.spec.providerSpec.value.cloudProviderSpec";
    private final RedactedDifferences shown =
            new RedactedDifferences(Manifests.parse("""
                    apiVersion: cluster.k8s.io/v1alpha1
                    kind: MachineDeployment
                    metadata: {name: pool-a, namespace: kube-system}
                    spec: {template: {spec: {providerSpec: {value: {cloudProviderSpec: {
                      serverType: cx32, token: "env:TOKEN", networks: [a, b]}}}}}}
                    """).get(0));

    private Difference of(String path, String is, String should) {
        return shown.of(List.of(Difference.of("MachineDeployment kube-system/pool-a: " + path, is, should)))
                .get(0);
    }

    @Test
    void showsPlainTextManifestValues() {
        assertThat(of(PROVIDER + ".serverType", "cx22", "cx32").sentence())
                .isEqualTo(PROVIDER + ".serverType is cx22, not cx32");
        assertThat(of(PROVIDER + ".networks[1]", "c", "b").is()).isEqualTo("c");
        assertThat(of("spec.replicas", "2", "3").sentence()).isEqualTo("spec.replicas is 2, not 3");
    }

    @Test
    void hidesCurrentAndOldSecrets() {
        assertThat(of(PROVIDER + ".token", "old-secret", "new-secret"))
                .isEqualTo(Difference.of(PROVIDER + ".token", "[not shown]", "[not shown]"));
        assertThat(of(PROVIDER + ".password", "left-over", Difference.ABSENT).is())
                .isEqualTo("[not shown]");
        assertThat(of(PROVIDER, "{\"token\":\"old-secret\"}", "{}").is()).isEqualTo("[not shown]");
    }
}
