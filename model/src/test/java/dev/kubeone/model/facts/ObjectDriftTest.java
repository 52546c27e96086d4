package dev.kubeone.model.facts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.plan.Difference;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ObjectDriftTest {
    private static final JsonMapper JSON = Json.MAPPER;

    @Test
    void whatIsWrittenIsReadBack() throws JsonProcessingException {
        var drift = Map.of("user-addons", List.of(Difference.of("Deployment a/c: spec.replicas", "1", "2")));
        var facts = ApiFacts.NONE.withObjectDrift(drift);

        assertThat(JSON.readValue(JSON.writeValueAsString(facts), ApiFacts.class))
                .isEqualTo(facts)
                .extracting(ApiFacts::objectDrift)
                .isEqualTo(drift);
    }
}
