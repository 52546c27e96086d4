package dev.kubeone.steps.index;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.manifests.writing.ManifestWriter;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.stored.StoredJson;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.planner.Planner;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnsetFeaturesTest {
    private final ObservedCluster cluster = new ObservedCluster();

    @Test
    void aNewClusterEncryptsSecrets() {
        var init = named(Planner.plan(RunKind.INSTALL, Example.bareCluster()), "KubeadmInit")
                .findFirst()
                .orElseThrow();

        assertThat(init.inputs()).containsEntry("ENCRYPTION", "made");
        assertThat(init.inputs().get("KUBEADM_CONFIG")).contains(Encryption.PATH);
    }

    @Test
    void aPlaintextClusterStaysSo() {
        runApiServers(Map.of("profiling", "false"));

        assertThat(named(cluster.plan(RunKind.APPLY), "EncryptSecrets|DecryptSecrets"))
                .isEmpty();
    }

    @Test
    void onlyAnExplicitFalseDecrypts() {
        runApiServers(Map.of(Encryption.FLAG, Encryption.PATH));

        assertThat(named(cluster.plan(RunKind.APPLY), "DecryptSecrets")).isEmpty();
        cluster.with("features: {encryptionProviders: {enable: false}}");
        assertThat(named(cluster.plan(RunKind.APPLY), "DecryptSecrets")).hasSize(3);
    }

    @Test
    void aManifestThatAnOlderReleaseStoredDoesNotDecrypt() throws Exception {
        runApiServers(Map.of(Encryption.FLAG, Encryption.PATH));
        var stored = new JsonMapper()
                .registerModule(new StoredJson())
                .readValue(
                        "{\"encryptionProviders\": {\"enable\": false, \"customEncryptionConfiguration\": \"\"}}",
                        Features.class);
        cluster.manifest = cluster.manifest.toBuilder().features(stored).build();

        assertThat(named(cluster.plan(RunKind.APPLY), "DecryptSecrets")).isEmpty();
        assertThat(ManifestWriter.yaml(cluster.manifest)).doesNotContain("encryptionProviders", "nodeLocalDNS");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            canal   | {}                             | false | false
            cilium  | {}                             | false | false
            canal   | {}                             | true  | true
            canal   | {nodeLocalDNS: {deploy: true}} | false | true
            flannel | {}                             | false | true
            """)
    void aNetworkThatEnforcesPoliciesHasADnsCacheOnlyIfItHadOneOrAsks(
            String network, String features, boolean had, boolean has) {
        cluster.with("clusterNetwork: {cni: {%s: {}}}\nfeatures: %s".formatted(network, features));
        cluster.api = cluster.api.toBuilder()
                .components(had ? List.of("nodelocaldns") : List.of())
                .build();

        var plan = cluster.plan(RunKind.APPLY);

        assertThat(named(plan, "RemoveComponents")).isEmpty();
        assertThat(plan.steps().anyMatch(step -> step.title().contains("DNS cache")))
                .isEqualTo(has);
        assertThat(named(plan, "ApplyComponent"))
                .isNotEmpty()
                .allMatch(step -> step.inputs().containsKey("WITHOUT_DNS_CACHE") != has);
    }

    private void runApiServers(Map<String, String> flags) {
        cluster.view().controlPlanes().stream()
                .map(host -> host.facts())
                .forEach(host -> cluster.put(host.toBuilder()
                        .components(host.components().toBuilder()
                                .apiServerFlags(flags)
                                .build())
                        .build()));
    }

    private static Stream<PlannedStep> named(Plan plan, String names) {
        assertThat(plan.blockers()).isEmpty();
        return plan.steps().filter(step -> step.name().matches(names));
    }
}
