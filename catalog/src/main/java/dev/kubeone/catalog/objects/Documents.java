package dev.kubeone.catalog.objects;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NumericNode;
import dev.kubeone.catalog.limits.AliasText;
import dev.kubeone.catalog.limits.InputLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.parser.ParserImpl;

/** Parses the documents of a YAML or JSON file as kubectl and Helm do. */
public final class Documents {
    /** In characters. */
    private static final int LONGEST = InputLimit.RENDERED.most();

    /** The effective limit is on the size of the expanded tree. */
    private static final int MOST_ALIASES = 10_000;

    private static final Pattern SEPARATOR = Pattern.compile("(?md)^---(?=\\s|\\z)");
    private static final Pattern DIRECTIVE = Pattern.compile("(?md)^%(YAML|TAG) ");
    private static final Pattern BEFORE_JSON = Pattern.compile("(---)?\\s*+(?=\\{)");
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_LONG_FOR_INTS)
            .nodeFactory(new WholeNumbers())
            .build();

    private final List<Document> documents = new ArrayList<>();

    private final AliasText aliases;

    private Documents(String text) {
        aliases = new AliasText(text);
    }

    /**
     * @param number the position in the file, starting at 1
     * @param line where its content starts
     * @param tree a null node if the document is empty
     */
    public record Document(int number, int line, JsonNode tree) {}

    /** @throws BadManifestException for the first document that cannot be parsed */
    public static List<Document> parse(String text) {
        if (text.length() > LONGEST) {
            throw new BadManifestException(1, 1, "the text is longer than " + InputLimit.RENDERED.text());
        }
        var parsed = new Documents(text);
        var line = 1;
        for (var part : split(text)) {
            if (!parsed.addJson(part, line)) {
                parsed.addYaml(part, line);
            }
            line += lineBreaks(part);
        }
        return List.copyOf(parsed.documents);
    }

    /** Splits a text in front of each document separator. */
    public static List<String> split(String text) {
        var parts = new ArrayList<String>();
        var start = 0;
        for (var separator = SEPARATOR.matcher(text); separator.find(); ) {
            var part = text.substring(start, separator.start());
            // Directives belong to the document behind the separator.
            if (!part.isEmpty()
                    && (!DIRECTIVE.matcher(part).find()
                            || SEPARATOR.matcher(part).find())) {
                parts.add(part);
                start = separator.start();
            }
        }
        parts.add(text.substring(start));
        return parts;
    }

    /** Adds a sequence of JSON objects. Returns false for any other text, which may be YAML in flow style. */
    private boolean addJson(String part, int line) {
        var before = BEFORE_JSON.matcher(part);
        if (!before.lookingAt()) {
            return false;
        }
        var first = line + lineBreaks(before.group());
        var found = new ArrayList<Document>();
        try (var parser = JSON.createParser(part.substring(before.end()))) {
            while (parser.nextToken() != null) {
                var at = first + parser.currentTokenLocation().getLineNr() - 1;
                found.add(new Document(documents.size() + found.size() + 1, at, JSON.readTree(parser)));
            }
        } catch (IOException yaml) {
            return false;
        }
        return documents.addAll(found);
    }

    private void addYaml(String part, int firstLine) {
        var options = options();
        var composer = new Composer(new ParserImpl(new TabScanner(part, options)), YamlToJson.RESOLVER, options);
        var line = firstLine;
        try {
            while (composer.checkNode()) {
                var node = composer.getNode();
                line = firstLine + node.getStartMark().getLine();
                documents.add(new Document(documents.size() + 1, line, new YamlToJson(aliases).of(node)));
            }
        } catch (MarkedYAMLException e) {
            throw invalid(
                    e.getProblemMark() == null
                            ? line
                            : firstLine + e.getProblemMark().getLine(),
                    e.getProblem() + pasted(part));
        } catch (YAMLException | IllegalArgumentException e) {
            throw invalid(line, e.getMessage());
        }
    }

    /** Names a likely cause of a syntax error in text that was copied from a web page. */
    private static String pasted(String part) {
        if (part.startsWith("```")) {
            return " (remove the Markdown fence)";
        }
        return part.contains("\u00A0") ? " (the document contains a no-break space)" : "";
    }

    private BadManifestException invalid(int line, @Nullable String message) {
        var problem =
                message == null ? "parse error" : message.lines().findFirst().orElse("parse error");
        return new BadManifestException(documents.size() + 1, line, "invalid YAML: " + problem);
    }

    private static int lineBreaks(String text) {
        return (int) text.chars().filter(each -> each == '\n').count();
    }

    /** Reads {@code 80.0} as an integer, as in YAML. */
    private static final class WholeNumbers extends JsonNodeFactory {
        private static final long serialVersionUID = 1;

        @Override
        public NumericNode numberNode(double value) {
            return PlainScalars.number(value);
        }
    }

    private static LoaderOptions options() {
        var options = new LoaderOptions();
        options.setCodePointLimit(LONGEST);
        options.setNestingDepthLimit(JsonTree.DEEPEST);
        options.setMaxAliasesForCollections(MOST_ALIASES);
        return options;
    }
}
