package dev.kubeone.steps.addons.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.steps.ObservedCluster;
import org.junit.jupiter.api.Test;

class CanalTest {
    @Test
    void aPodWaitsForItsPolicies() throws Exception {
        var config = object("ConfigMap").at("/data/cni_network_config").asText().replace("__CNI_MTU__", "0");

        assertThat(new JsonMapper()
                        .readTree(config)
                        .at("/plugins/0/policy_setup_timeout_seconds")
                        .asInt())
                .isEqualTo(60);
    }

    @Test
    void felixReportsNoUsage() {
        assertThat(object("DaemonSet").toString())
                .contains("{\"name\":\"FELIX_USAGEREPORTINGENABLED\",\"value\":\"false\"}");
    }

    private static JsonNode object(String kind) {
        return new ObservedCluster()
                .with("clusterNetwork: {cni: {canal: {}}}").view().components().stream()
                        .filter(set -> set.name().equals("canal"))
                        .flatMap(set -> set.objects().stream())
                        .filter(object -> object.kind().equals(kind))
                        .findFirst()
                        .orElseThrow()
                        .tree();
    }
}
