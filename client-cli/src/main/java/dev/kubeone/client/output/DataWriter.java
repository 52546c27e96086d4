package dev.kubeone.client.output;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;

/** Serializes records as JSON or YAML. Field names match the record components and are stable; fields may be added. */
public final class DataWriter {
    private DataWriter() {}

    /** Returns the document without a trailing newline. */
    public static String write(Object data, OutputFormat format) {
        try {
            return mapper(format).writeValueAsString(data).stripTrailing();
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
}
