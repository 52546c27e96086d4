package dev.kubeone.client.output;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Serializes records as JSON or YAML. Field names match the record components and are stable; fields may be added. */
public final class DataWriter {
    private DataWriter() {}

    /** Returns the document without a trailing newline. */
    public static String write(Object data, OutputFormat format) {
        return write(data, format, UnaryOperator.identity());
    }

    /** @param hints completes the commands in the fields named {@code next} */
    public static String write(Object data, OutputFormat format, UnaryOperator<String> hints) {
        try {
            return mapper(format)
                    .registerModule(new SimpleModule().addSerializer(String.class, new Hints(hints)))
                    .writeValueAsString(data)
                    .stripTrailing();
        } catch (JsonProcessingException cause) {
            throw new IllegalStateException(
                    "could not serialize " + data.getClass().getSimpleName(), cause);
        }
    }

    private static ObjectMapper mapper(OutputFormat format) {
        var mapper = format == OutputFormat.yaml
                ? new ObjectMapper(new YAMLFactory()
                        .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                        .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                        // Quote numeric strings so that parsers read them as strings.
                        .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS))
                : new ObjectMapper();
        return mapper.enable(SerializationFeature.INDENT_OUTPUT);
    }

    private static final class Hints extends JsonSerializer<String> {
        private final UnaryOperator<String> complete;

        Hints(UnaryOperator<String> complete) {
            this.complete = complete;
        }

        @Override
        public boolean isEmpty(SerializerProvider any, @Nullable String value) {
            return value == null || value.isEmpty();
        }

        @Override
        public void serialize(String value, JsonGenerator out, SerializerProvider any) throws IOException {
            var place = out.getOutputContext();
            var field = (place.inArray() ? place.getParent() : place).getCurrentName();
            out.writeString("next".equals(field) ? complete.apply(value) : value);
        }
    }
}
