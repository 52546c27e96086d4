package dev.kubeone.model.stored;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.impl.PropertyValueBuffer;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Applies the {@link Upgrades} while a mapper reads. Every mapper of stored records must have this module. */
public final class StoredJson extends SimpleModule {
    @Override
    public void setupModule(SetupContext context) {
        context.addValueInstantiators((config, bean, plain) ->
                bean.isRecordType() && bean.getBeanClass().getName().startsWith("dev.kubeone.model.")
                        ? new Completing(plain)
                        : plain);
        context.addBeanDeserializerModifier(new BeanDeserializerModifier() {
            @Override
            public JsonDeserializer<?> modifyDeserializer(
                    DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> plain) {
                var upgrade = Upgrades.REWRITES.get(bean.getBeanClass());
                return upgrade == null ? plain : new Rewriting(plain, upgrade);
            }
        });
    }

    /** Fills in the components that the JSON lacks. */
    private static final class Completing extends ValueInstantiator.Delegating {
        private final RecordComponent[] components;
        private final Map<Integer, Optional<Object>> absent = new ConcurrentHashMap<>();

        Completing(ValueInstantiator plain) {
            super(plain);
            components = plain.getValueClass().getRecordComponents();
        }

        @Override
        public Object createFromObjectWith(
                DeserializationContext context, SettableBeanProperty[] properties, PropertyValueBuffer buffer)
                throws IOException {
            @Nullable Object[] values = buffer.getParameters(properties);
            for (var n = 0; n < values.length; n++) {
                if (values[n] == null) {
                    values[n] = absent.computeIfAbsent(n, at -> Optional.ofNullable(Upgrades.absent(components[at])))
                            .orElse(null);
                }
            }
            return createFromObjectWith(context, values);
        }
    }

    private static final class Rewriting extends DelegatingDeserializer {
        private final Consumer<ObjectNode> upgrade;

        Rewriting(JsonDeserializer<?> plain, Consumer<ObjectNode> upgrade) {
            super(plain);
            this.upgrade = upgrade;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
            return new Rewriting(plain, upgrade);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            var stored = context.readValue(parser, ObjectNode.class);
            upgrade.accept(stored);
            try (var upgraded = stored.traverse(parser.getCodec())) {
                upgraded.nextToken();
                return super.deserialize(upgraded, context);
            }
        }
    }
}
