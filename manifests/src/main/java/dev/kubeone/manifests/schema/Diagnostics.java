package dev.kubeone.manifests.schema;

import dev.kubeone.model.beside.RelativeFiles;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * Collects the problems and warnings of a document and records the location of each value.
 *
 * <p>Only the first {@value #MOST} problems are kept.
 */
public final class Diagnostics {
    /** The maximum number of problems to keep. */
    public static final int MOST = 200;

    /** Shorter values are not treated as secrets, because masking them would garble messages. */
    private static final int SHORTEST_CONCEALED = 4;

    private static final Comparator<Diagnostic> BY_PLACE = Comparator.comparing(
                    (Diagnostic diagnostic) -> !diagnostic.origin().isEmpty())
            .thenComparingInt(Diagnostic::line)
            .thenComparingInt(Diagnostic::column)
            .thenComparing(Diagnostic::path);

    private final Placing placing;
    private final List<Diagnostic> problems = new ArrayList<>();
    private final List<Diagnostic> warnings = new ArrayList<>();
    private final Map<String, Mark> places = new HashMap<>();
    private final Set<String> troubled = new HashSet<>();
    private final Set<String> doubted = new HashSet<>();
    private final Set<String> given = new HashSet<>();
    private final Set<String> concealed = new HashSet<>();

    private final SecretNodes secrets = new SecretNodes();
    private final UnaryOperator<String> sealer;
    private RelativeFiles files = RelativeFiles.NOBODY_LOOKS;

    /** Maps a line and column in the parsed text to the line and column in the user's file. */
    @FunctionalInterface
    public interface Placing {
        int[] original(int line, int column);
    }

    public Diagnostics() {
        this(secret -> "");
    }

    /** @param sealer converts an inline secret to a reference */
    public Diagnostics(UnaryOperator<String> sealer) {
        this(sealer, (line, column) -> new int[] {line, column});
    }

    /** @param placing maps locations if the parsed text differs from the user's file */
    public Diagnostics(UnaryOperator<String> sealer, Placing placing) {
        this.sealer = sealer;
        this.placing = placing;
    }

    /** Provides access to the files that the document references. */
    public Diagnostics with(RelativeFiles beside) {
        files = beside;
        return this;
    }

    public RelativeFiles files() {
        return files;
    }

    /** Returns the reference that replaces a secret, and masks the secret in all messages. */
    String sealed(String secret) {
        conceal(secret);
        return sealer.apply(secret);
    }

    /** Seals the secret at {@code path}. */
    String sealed(YamlPath path, ScalarNode node) {
        secrets.sealed(path, node);
        return sealed(node.getValue());
    }

    /** Reports every value read so far that is a secret in one field and visible in another. */
    public void reportExposedSecrets() {
        secrets.reportExposed(this);
    }

    /** Records that the value of {@code path} is {@code node}. */
    public void seen(YamlPath path, Node node) {
        places.put(path.text(), node.getStartMark());
        given.add(path.pattern());
        secrets.seen(path, node);
    }

    /** Whether the document has a value at this path. */
    public boolean has(String path) {
        return places.containsKey(path);
    }

    /** Whether the document has a value at this path pattern. */
    public boolean given(String pattern) {
        return given.contains(pattern);
    }

    /** Adds a problem at the location of {@code node}. */
    public void problem(YamlPath path, Node node, String message, String hint) {
        add(problems, path.text(), node.getStartMark(), message, hint);
        troubled.add(path.text());
    }

    /** Adds a problem at the location of {@code path}, or of its parent if it is absent. */
    public void problem(String path, String message, String hint) {
        add(problems, path, place(path), message, hint);
    }

    /** Adds a problem with the document as a whole. */
    public void problem(@Nullable Mark at, String message, String hint) {
        add(problems, "", at, message, hint);
    }

    /** Adds a warning, which does not make the document invalid. */
    public void warning(String path, String message) {
        add(warnings, path, place(path), message, "");
    }

    public void warning(YamlPath path, Node node, String message) {
        add(warnings, path.text(), node.getStartMark(), message, "");
    }

    /** Makes rules skip {@code path}, because the source of its value could not be parsed. */
    public void doubt(String path) {
        troubled.add(path);
        doubted.add(path);
    }

    /** Masks {@code value} in all subsequent messages. */
    public void conceal(String value) {
        if (value.length() >= SHORTEST_CONCEALED) {
            concealed.add(value);
            String shown = DisplayValue.quoted(value);
            concealed.add(shown.substring(1, shown.length() - 1));
        }
    }

    /** Returns whether the value at {@code path} or one of its ancestors could not be parsed. */
    public boolean unread(String path) {
        return within(troubled, path);
    }

    /** Returns whether the value at {@code path} is missing only because its source is invalid. */
    boolean doubted(String path) {
        return troubled.contains(path) || within(doubted, path);
    }

    private static boolean within(Set<String> paths, String path) {
        for (String at = path; !at.isEmpty(); at = parent(at)) {
            if (paths.contains(at)) {
                return true;
            }
        }
        return paths.contains("");
    }

    /** Returns whether any value at or below {@code path} could not be parsed. */
    public boolean unreadWithin(String path) {
        return unread(path) || troubled.stream().anyMatch(at -> at.startsWith(path + ".") || at.startsWith(path + "["));
    }

    public boolean full() {
        return problems.size() >= MOST;
    }

    /** Returns all problems in document order. */
    public List<Diagnostic> problems() {
        return problems.stream().sorted(BY_PLACE).toList();
    }

    /** Returns all warnings in document order. */
    public List<Diagnostic> warnings() {
        return warnings.stream().sorted(BY_PLACE).toList();
    }

    private void add(List<Diagnostic> list, String path, @Nullable Mark at, String message, String hint) {
        if (list.size() < MOST) {
            int line = at == null ? 1 : at.getLine() + 1;
            int column = at == null ? 1 : at.getColumn() + 1;
            String origin = Origin.of(at);
            int[] place = origin.isEmpty() ? placing.original(line, column) : new int[] {line, column};
            String shown = Origin.isConcealed(at) ? Origin.withoutValue(message) : message;
            list.add(new Diagnostic(place[0], place[1], path, clean(shown), clean(hint), origin));
        }
    }

    private String clean(String text) {
        String clean = text;
        for (String value : concealed) {
            clean = clean.replace(value, "(sensitive)");
        }
        return clean;
    }

    private @Nullable Mark place(String path) {
        String at = path;
        while (!at.isEmpty() && !places.containsKey(at)) {
            at = parent(at);
        }
        return places.get(at);
    }

    private static String parent(String path) {
        if (path.endsWith("\"]")) {
            return path.substring(0, Math.max(0, path.indexOf("[\"")));
        }
        return path.substring(0, Math.max(0, Math.max(path.lastIndexOf('.'), path.lastIndexOf('['))));
    }
}
