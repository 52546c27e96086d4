package dev.kubeone.manifests.terraform;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.Origin;
import dev.kubeone.manifests.schema.YamlPath;
import java.io.IOException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Extracts the KubeOne outputs from any of Terraform's three JSON formats. All other content is skipped, so large state
 * files are handled efficiently.
 */
final class OutputsReader {
    private static final int DEEPEST = 60;
    private static final int LONGEST_TEXT = 1_000_000;
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(DEEPEST)
                    .maxStringLength(LONGEST_TEXT)
                    .maxNumberLength(100)
                    .maxNameLength(10_000)
                    .build())
            .build();

    /** The objects that contain the outputs in a state file and in the output of {@code show -json}. */
    private static final Set<String> CONTAINERS = Set.of("outputs", "values");

    private static final Map<String, Output> CONTRACT =
            Arrays.stream(Output.values()).collect(Collectors.toMap(Output::key, Function.identity()));

    private final byte[] content;
    private final Diagnostics diagnostics;
    private final Set<String> sensitive = new HashSet<>();
    private final Set<String> others = new TreeSet<>();
    private final Map<Output, Node> values = new EnumMap<>(Output.class);
    private boolean encrypted;
    private boolean reported;

    private OutputsReader(byte[] content, Diagnostics diagnostics) {
        this.content = WrappedOutput.unwrapped(content);
        this.diagnostics = diagnostics;
    }

    /** Returns the values of the KubeOne outputs. On error, reports to {@code diagnostics} and returns empty. */
    static Optional<Map<Output, Node>> read(TerraformFile file, Diagnostics diagnostics) {
        OutputsReader reader = new OutputsReader(file.content(), diagnostics);
        return reader.readable() && reader.hasContract() ? Optional.of(reader.values) : Optional.empty();
    }

    private boolean readable() {
        // In a state file, the sensitive flag follows the value, so it is read in a separate first pass.
        return pass(this::sensitivity) && pass(this::value);
    }

    private boolean hasContract() {
        if (!values.isEmpty() || reported) {
            return !values.isEmpty();
        }
        String hint = "Pass the directory in which Terraform was applied, or the result of terraform output -json";
        if (encrypted) {
            report(start(), "the state is encrypted", "Pass the directory, or pipe tofu output -json into -t -");
        } else if (others.isEmpty()) {
            report(
                    start(),
                    "no outputs found; the configuration was not applied, or its state is stored elsewhere",
                    hint);
        } else {
            report(start(), "no KubeOne outputs found: " + contract() + " are missing", hint);
        }
        return false;
    }

    private static String contract() {
        return Arrays.stream(Output.values())
                .filter(output -> output != Output.PROXY)
                .map(Output::key)
                .collect(Collectors.joining(", "));
    }

    /** Processes one output. The parser is positioned at the value and must be left at its end. */
    private interface Visit {
        void output(String name, JsonParser json) throws IOException, TooLargeException;
    }

    private boolean pass(Visit visit) {
        try (JsonParser json = JSON.createParser(content)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                String what = json.currentToken() == null ? "is empty" : "expected an object with outputs";
                report(start(), what, Failures.HINT);
                return false;
            }
            outputs(json, visit);
            if (json.nextToken() != null) {
                report(at(json.currentTokenLocation()), "unexpected data after the JSON document", "");
                return false;
            }
            return true;
        } catch (JsonProcessingException e) {
            // The parser's message may quote the input, which may contain secrets.
            report(e.getLocation() == null ? start() : at(e.getLocation()), Failures.text(e), Failures.HINT);
        } catch (TooLargeException e) {
            report(at(e.location()), "the outputs contain more than " + TerraformJson.MOST_NODES + " values", "");
        } catch (IOException e) {
            report(start(), "is not valid JSON", Failures.HINT);
        }
        return false;
    }

    private void outputs(JsonParser json, Visit visit) throws IOException, TooLargeException {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            boolean object = json.nextToken() == JsonToken.START_OBJECT;
            if (object && CONTAINERS.contains(name)) {
                outputs(json, visit);
            } else {
                visit.output(name, json);
            }
        }
    }

    private void sensitivity(String name, JsonParser json) throws IOException {
        if (!CONTRACT.containsKey(name) || json.currentToken() != JsonToken.START_OBJECT) {
            json.skipChildren();
            return;
        }
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String field = json.currentName();
            json.nextToken();
            if (field.equals("sensitive") && json.currentToken() == JsonToken.VALUE_TRUE) {
                sensitive.add(name);
            }
            json.skipChildren();
        }
    }

    private void value(String name, JsonParser json) throws IOException, TooLargeException {
        encrypted |= name.equals("encrypted_data");
        Output output = CONTRACT.get(name);
        if (output == null) {
            others.add(name);
            json.skipChildren();
            return;
        }
        Mark mark = Origin.mark("terraform output " + name, false, line(json), column(json));
        if (json.currentToken() != JsonToken.START_OBJECT) {
            json.skipChildren();
            report(mark, "expected an object with a value", Failures.HINT);
            return;
        }
        boolean found = false;
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            boolean value = json.currentName().equals("value");
            json.nextToken();
            if (value) {
                YamlPath path = YamlPath.ROOT.child(name).child("value");
                values.put(output, new TerraformJson(json, sensitive.contains(name), diagnostics).read(path));
                found = true;
            } else {
                json.skipChildren();
            }
        }
        if (!found) {
            report(mark, "has no value", Failures.HINT);
        }
    }

    private void report(Mark mark, String message, String hint) {
        diagnostics.problem(mark, message, hint);
        reported = true;
    }

    private static Mark start() {
        return Origin.mark("terraform output", false, 0, 0);
    }

    private static Mark at(JsonLocation location) {
        return Origin.mark(
                "terraform output",
                false,
                Math.max(0, location.getLineNr() - 1),
                Math.max(0, location.getColumnNr() - 1));
    }

    private static int line(JsonParser json) {
        return Math.max(0, json.currentTokenLocation().getLineNr() - 1);
    }

    private static int column(JsonParser json) {
        return Math.max(0, json.currentTokenLocation().getColumnNr() - 1);
    }

    /** Messages for invalid JSON. */
    private static final class Failures {
        static final String HINT = "Use the result of terraform output -json";

        private Failures() {}

        static String text(JsonProcessingException e) {
            String why = String.valueOf(e.getOriginalMessage());
            if (why.startsWith("Duplicate field")) {
                return "contains an object with a duplicate key";
            }
            if (e instanceof com.fasterxml.jackson.core.exc.StreamConstraintsException) {
                return "is nested deeper than " + DEEPEST + " levels, or contains a string or number that is too long";
            }
            return why.startsWith("Unexpected end")
                    ? "is truncated (unexpected end of JSON input)"
                    : "is not valid JSON";
        }
    }
}
