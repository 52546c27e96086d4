package dev.kubeone.manifests.schema;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.model.beside.FileRefusedException;
import dev.kubeone.model.secret.FreeValue;
import dev.kubeone.model.secret.SecretRef;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * A secret reference, or an inline secret that is replaced by a reference during parsing. The value never appears in
 * messages.
 *
 * @param inline whether an inline secret is allowed
 * @param whole whether a file beside the document keeps the white space at its end
 */
public record SecretText(boolean inline, boolean whole) implements Type<String> {
    private static final String REFERENCE = "a secret reference (env:NAME or file:PATH)";

    /** The prefix of a reference to a file, relative to the document, that contains the secret. */
    private static final String BESIDE = "beside:";

    private static final Pattern MISTYPED =
            Pattern.compile("(?i)\\s*(ref\\s*:\\s*)?\\$?(env|evn|nev|file|fiel|flie)\\s*[:;=]\\s*[\\w/.~-]+\\s*");

    private static final int LARGEST_FILE = InputLimit.HOST_FILE.most();

    public SecretText(boolean inline) {
        this(inline, false);
    }

    @Override
    public String read(Node node, YamlPath path, Diagnostics diagnostics) {
        if (node instanceof ScalarNode scalar && !Scalars.isNull(node)) {
            String value = scalar.getValue();
            if (value.isEmpty() || SecretRef.parse(value).isPresent()) {
                return value;
            }
            FreeValue meant = FreeValue.of(FreeValue.Place.SECRET, "", value);
            if (meant.kind() == FreeValue.Kind.REFERENCE) {
                return reference(meant.text(), path, node, diagnostics);
            }
            if (inline && !meant.text().equals(value)) {
                return diagnostics.sealed(meant.text());
            }
            if (inline && MISTYPED.matcher(value).matches() && !SecretRef.looksLike(value)) {
                diagnostics.warning(
                        path,
                        node,
                        "resembles a reference, but is used as the secret itself. A reference starts with exactly env: or file:");
            }
            if (inline && value.startsWith(BESIDE)) {
                return beside(value.substring(BESIDE.length()), path, node, diagnostics);
            }
            if (inline && !SecretRef.looksLike(value)) {
                return diagnostics.sealed(path, scalar);
            }
        }
        refuse(path, node, diagnostics);
        return empty();
    }

    /** Seals a text that contains credentials under an ordinary key, even if it is a {@code file://} URL. */
    String literal(ScalarNode scalar, YamlPath path, Diagnostics diagnostics) {
        FreeValue meant = FreeValue.of(FreeValue.Place.VALUE, "", scalar.getValue());
        if (meant.kind() == FreeValue.Kind.REFERENCE || scalar.getValue().startsWith(FreeValue.TEXT)) {
            return read(scalar, path, diagnostics);
        }
        return diagnostics.sealed(path, scalar);
    }

    private String reference(String text, YamlPath path, Node node, Diagnostics diagnostics) {
        if (SecretRef.parse(text).isPresent()) {
            return text;
        }
        refuse(path, node, diagnostics);
        return empty();
    }

    private String beside(String file, YamlPath path, Node node, Diagnostics diagnostics) {
        try {
            return diagnostics
                    .files()
                    .read(file, LARGEST_FILE)
                    .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                    .map(text -> whole ? text : text.stripTrailing())
                    .map(diagnostics::sealed)
                    .orElseGet(() -> diagnostics.sealed(""));
        } catch (FileRefusedException refused) {
            diagnostics.problem(path, node, file + " " + refused.getMessage(), refused.hint());
            return empty();
        }
    }

    /** Reports an inline secret in a field that requires a reference. */
    static void refuse(YamlPath path, Node node, Diagnostics diagnostics) {
        diagnostics.problem(
                path,
                node,
                "expected " + REFERENCE + ", got a different value",
                "Store the secret in an environment variable or a file on the worker, and reference it as "
                        + "env:NAME or file:PATH");
    }

    @Override
    public String empty() {
        return "";
    }

    @Override
    public String label() {
        return "secret reference";
    }

    @Override
    public String expects() {
        return REFERENCE + (inline ? ", beside:PATH, or an inline secret" : "");
    }
}
