package dev.kubeone.steps.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.json.Json;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.snapshots.SnapshotObjects;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Compares the keys that etcd has now with a backup. */
final class ChangedKeys {
    /** Resources that change constantly and that no operator misses. */
    private static final Set<String> TRANSIENT =
            Set.of("certificatesigningrequests", "events", "leases", "masterleases");

    private ChangedKeys() {}

    /** @param grants those of the backup */
    static Optional<RestorePoint.Changes> since(long revision, List<String> grants, HostValues state) {
        return state.value("changes").map(ChangedKeys::parsed).map(response -> {
            var created = new ArrayList<String>();
            var modified = 0;
            for (var entry : response.path("kvs")) {
                var key = key(entry);
                if (TRANSIENT.contains(key.replaceFirst("/.*", ""))) {
                    continue;
                }
                if (entry.path("create_revision").asLong() > revision) {
                    created.add(key);
                } else {
                    modified++;
                }
            }
            return new RestorePoint.Changes(
                    created, modified, response.path("more").asBoolean(), deleted(revision, grants, state));
        });
    }

    /** Deleting and recreating an object also revokes it. An incomplete list proves no deletion. */
    private static List<String> deleted(long revision, List<String> grants, HostValues state) {
        var deleted = new TreeSet<String>();
        for (var resource : SnapshotObjects.GRANTS) {
            state.value(resource)
                    .map(ChangedKeys::parsed)
                    .filter(response -> !response.path("more").asBoolean())
                    .ifPresent(response -> {
                        grants.stream()
                                .filter(key -> key.startsWith(resource + "/"))
                                .forEach(deleted::add);
                        for (var entry : response.path("kvs")) {
                            if (entry.path("create_revision").asLong() <= revision) {
                                deleted.remove(key(entry));
                            }
                        }
                    });
        }
        return List.copyOf(deleted);
    }

    private static String key(JsonNode entry) {
        return new String(Base64.getDecoder().decode(entry.path("key").asText()), UTF_8)
                .replaceFirst("^/registry/", "")
                .replaceFirst("^minions/", "nodes/");
    }

    private static JsonNode parsed(String json) {
        try {
            return Json.MAPPER.readTree(json);
        } catch (JsonProcessingException e) {
            throw FailureKind.ETCD.error(HostValues.WHAT, "", "etcd's response is not JSON", Problem.RETRY);
        }
    }
}
