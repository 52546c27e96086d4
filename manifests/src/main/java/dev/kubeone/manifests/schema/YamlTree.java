package dev.kubeone.manifests.schema;

import dev.kubeone.catalog.limits.InputLimit;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** Parses one YAML document into a node tree, with limits on size, depth and aliases. */
public final class YamlTree {
    /** The maximum document length in characters. */
    public static final int LONGEST = InputLimit.MANIFEST.most();

    /** The problem of a text that has only blank lines and comments. */
    public static final String EMPTY = "the file is empty";

    /** Parsing time is quadratic in the line length. */
    private static final int LONGEST_LINE = InputLimit.LINE.most();

    private static final int DEEPEST = 50;
    /** The effective limit on aliases is the size of the expanded tree. */
    private static final int MOST_ALIASES = 10_000;

    private YamlTree() {}

    /**
     * Returns the root of the only document in {@code text}. On error, reports to {@code diagnostics} and returns empty.
     */
    public static Optional<Node> parse(String text, Diagnostics diagnostics) {
        if (text.length() > LONGEST) {
            diagnostics.problem((Mark) null, "the file is larger than " + InputLimit.MANIFEST.text(), "");
            return Optional.empty();
        }
        if (hasLongLine(text)) {
            diagnostics.problem((Mark) null, "a line is longer than " + LONGEST_LINE + " characters", "Split the line");
            return Optional.empty();
        }
        try {
            return document(text, diagnostics).filter(root -> TreeBounds.hold(root, text, diagnostics));
        } catch (MarkedYAMLException e) {
            diagnostics.problem(e.getProblemMark(), "is not valid YAML: " + problem(e), noBreakSpace(text));
        } catch (ReaderException e) {
            diagnostics.problem((Mark) null, unreadable(e), "Save the file as UTF-8");
        } catch (YAMLException e) {
            diagnostics.problem((Mark) null, "is not valid YAML: " + firstLine(String.valueOf(e.getMessage())), "");
        } catch (IllegalArgumentException e) {
            // The parser throws this for a malformed tag such as "!a%20".
            diagnostics.problem((Mark) null, "is not valid YAML: " + firstLine(String.valueOf(e.getMessage())), "");
        }
        return Optional.empty();
    }

    /** Text that was copied from a web page can have this invisible character, often lines before the error. */
    public static String noBreakSpace(String text) {
        var at = text.indexOf('\u00a0');
        return at < 0
                ? ""
                : "Line " + text.substring(0, at + 1).lines().count()
                        + " has a no-break space; replace it with a space";
    }

    private static boolean hasLongLine(String text) {
        int start = 0;
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
            if (end - start > LONGEST_LINE) {
                return true;
            }
            start = end + 1;
        }
        return text.length() - start > LONGEST_LINE;
    }

    private static Optional<Node> document(String text, Diagnostics diagnostics) {
        LoaderOptions options = new LoaderOptions();
        options.setNestingDepthLimit(DEEPEST);
        options.setMaxAliasesForCollections(MOST_ALIASES);

        Composer composer = new Composer(new ParserImpl(new StreamReader(text), options), new Resolver(), options);
        if (!composer.checkNode()) {
            diagnostics.problem((Mark) null, EMPTY, "");
            return Optional.empty();
        }
        Node root = composer.getNode();
        while (composer.checkNode()) {
            Node more = composer.getNode();
            // Templates often end with "---", which starts an empty document.
            if (!(more instanceof ScalarNode scalar && scalar.getValue().isEmpty())) {
                diagnostics.problem(more.getStartMark(), "unexpected second YAML document", "Use one file per cluster");
                return Optional.empty();
            }
        }
        return Optional.of(root);
    }

    private static String unreadable(ReaderException e) {
        return String.format(
                "the character U+%04X at position %d is not allowed in YAML", e.getCodePoint(), e.getPosition());
    }

    private static String problem(MarkedYAMLException e) {
        return e.getProblem() == null ? "syntax error" : firstLine(e.getProblem());
    }

    private static String firstLine(String message) {
        return message == null ? "syntax error" : message.lines().findFirst().orElse("syntax error");
    }
}
