package dev.kubeone.steps.plan;

import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.plan.Plan;
import java.util.List;

/** Computes the digest of a plan. Plans with the same actions have the same digest. */
public final class PlanDigest {
    static final JsonMapper CANONICAL = JsonMapper.builder()
            .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private PlanDigest() {}

    /** Returns 12 hex digits, which is enough to distinguish plans and easy to read. */
    public static String of(Plan plan) {

        ObjectNode content = CANONICAL.valueToTree(plan);
        content.remove(List.of("findings", "action", "next", "manifests", "record")); // these do not affect the steps
        if (plan.quarantined().isEmpty()) {
            content.remove("quarantined"); // matches plans of older versions
        }
        return Sha256.hex(Json.text(CANONICAL, content)).substring(0, 12);
    }
}
