package dev.kubeone.workflows.connection;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.plan.Plan;
import java.io.IOException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Compact serialization of plans and facts for workflow histories. Data that many hosts share is stored once. The
 * uncompressed format of older histories can also be read.
 */
final class ShortForms {
    private static final String HOSTS = "hosts";
    private static final String NODES = "nodes";

    private final ObjectMapper plain;
    private final SimpleModule module = new SimpleModule("short forms");

    private ShortForms(ObjectMapper plain) {
        this.plain = plain;
    }

    /** @param plain the mapper for all other types, including the components of plans and facts */
    static Module module(ObjectMapper plain) {
        return new ShortForms(plain)
                .with(Plan.class, ShortPlan::shorten, ShortPlan::expand)
                .with(
                        ClusterFacts.class,
                        (facts, tree) -> {
                            HostDeltaEncoding.shorten(tree.get(HOSTS));
                            HostDeltaEncoding.shorten(tree.path("api").get(NODES));
                        },
                        tree -> {
                            HostDeltaEncoding.expand(tree.get(HOSTS));
                            HostDeltaEncoding.expand(tree.path("api").get(NODES));
                        })
                .with(
                        ApiFacts.class,
                        (facts, tree) -> HostDeltaEncoding.shorten(tree.get(NODES)),
                        tree -> HostDeltaEncoding.expand(tree.get(NODES)))
                .with(
                        ApiRequest.class,
                        (request, tree) -> HostDeltaEncoding.shorten(tree.get(HOSTS)),
                        tree -> HostDeltaEncoding.expand(tree.get(HOSTS)))
                .module;
    }

    private <T> ShortForms with(Class<T> type, BiConsumer<T, ObjectNode> shorten, Consumer<ObjectNode> expand) {
        module.addSerializer(type, new Writer<>(plain, shorten));
        module.addDeserializer(type, new Reader<>(plain, type, expand));
        return this;
    }

    private static final class Writer<T> extends JsonSerializer<T> {
        private final ObjectMapper plain;
        private final BiConsumer<T, ObjectNode> shorten;

        Writer(ObjectMapper plain, BiConsumer<T, ObjectNode> shorten) {
            this.plain = plain;
            this.shorten = shorten;
        }

        @Override
        public void serialize(T value, JsonGenerator out, SerializerProvider any) throws IOException {
            ObjectNode tree = plain.valueToTree(value);
            shorten.accept(value, tree);
            out.writeTree(tree);
        }
    }

    private static final class Reader<T> extends JsonDeserializer<T> {
        private final ObjectMapper plain;
        private final Class<T> type;
        private final Consumer<ObjectNode> expand;

        Reader(ObjectMapper plain, Class<T> type, Consumer<ObjectNode> expand) {
            this.plain = plain;
            this.type = type;
            this.expand = expand;
        }

        @Override
        public T deserialize(JsonParser in, DeserializationContext any) throws IOException {
            ObjectNode tree = plain.readTree(in);
            expand.accept(tree);
            return plain.treeToValue(tree, type);
        }
    }

    /**
     * Compact encoding of a plan. A step that resembles an earlier one is stored as a reference and a delta, and up-to-date
     * steps are grouped by the hosts that share them.
     */
    static final class ShortPlan {
        private static final String KEPT = "kept";

        private ShortPlan() {}

        static void shorten(Plan plan, ObjectNode tree) {
            new StepDeltaEncoding().shorten(tree, plan.steps().iterator());
            if (tree.get(KEPT) instanceof ArrayNode kept) {
                tree.set(KEPT, KeptStepsEncoding.shorten(kept));
            }
        }

        static void expand(ObjectNode tree) {
            new StepDeltaEncoding().expand(tree);
            if (tree.get(KEPT) instanceof ArrayNode kept) {
                tree.set(KEPT, KeptStepsEncoding.expand(kept));
            }
        }
    }

    /** Encodes each host in a list as a delta from the previous one: {@code {"likeLast": true, "host": "w-7", …}}. */
    static final class HostDeltaEncoding {
        private static final String LIKE_LAST = "likeLast";

        private HostDeltaEncoding() {}

        /** @param list an array of objects, or null */
        static void shorten(JsonNode list) {
            if (!(list instanceof ArrayNode all)) {
                return;
            }
            for (var n = all.size() - 1; n > 0; n--) {
                var small = all.objectNode().put(LIKE_LAST, true);
                all.set(n, small.setAll(JsonChange.between((ObjectNode) all.get(n - 1), (ObjectNode) all.get(n))));
            }
        }

        /** @param list an array of objects, or null */
        static void expand(JsonNode list) {
            if (!(list instanceof ArrayNode all)) {
                return;
            }
            for (var n = 1; n < all.size(); n++) {
                if (all.get(n) instanceof ObjectNode small && small.remove(LIKE_LAST) != null) {
                    var whole = ((ObjectNode) all.get(n - 1)).deepCopy();
                    JsonChange.apply(small, whole);
                    all.set(n, whole);
                }
            }
        }
    }
}
