package dev.kubeone.manifests.schema;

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
public record Secret(boolean inline, boolean whole) implements Type<String> {
    private static final String REFERENCE = "a secret reference (env:NAME or file:PATH)";

    /** The prefix of a reference to a file, relative to the document, that contains the secret. */
    private static final String BESIDE = "beside:";

    private static final Pattern MISTYPED =
            Pattern.compile("(?i)\\s*(ref\\s*:\\s*)?\\$?(env|evn|nev|file|fiel|flie)\\s*[:;=]\\s*[\\w/.~-]+\\s*");

    private static final int LARGEST_FILE = 96_000;

    public Secret(boolean inline) {
        this(inline, false);
    }

    @Override
    public String read(Node node, YamlPath path, Findings findings) {
        if (node instanceof ScalarNode scalar && !Scalars.isNull(node)) {
            String value = scalar.getValue();
            if (value.isEmpty() || SecretRef.parse(value).isPresent()) {
                return value;
            }
            FreeValue meant = FreeValue.of(FreeValue.Place.SECRET, "", value);
            if (meant.kind() == FreeValue.Kind.REFERENCE) {
                return reference(meant.text(), path, node, findings);
            }
            if (inline && !meant.text().equals(value)) {
                return findings.sealed(meant.text());
            }
            if (inline && MISTYPED.matcher(value).matches() && !SecretRef.looksLike(value)) {
                findings.warning(
                        path,
                        node,
                        "resembles a reference, but is used as the secret itself. A reference starts with exactly env: or file:");
            }
            if (inline && value.startsWith(BESIDE)) {
                return beside(value.substring(BESIDE.length()), path, node, findings);
            }
            if (inline && !SecretRef.looksLike(value)) {
                return findings.sealed(path, scalar);
            }
        }
        refuse(path, node, findings);
        return empty();
    }

    /** Seals a text that contains credentials under an ordinary key, even if it is a {@code file://} URL. */
    String literal(ScalarNode scalar, YamlPath path, Findings findings) {
        FreeValue meant = FreeValue.of(FreeValue.Place.VALUE, "", scalar.getValue());
        if (meant.kind() == FreeValue.Kind.REFERENCE || scalar.getValue().startsWith(FreeValue.TEXT)) {
            return read(scalar, path, findings);
        }
        return findings.sealed(path, scalar);
    }

    private String reference(String text, YamlPath path, Node node, Findings findings) {
        if (SecretRef.parse(text).isPresent()) {
            return text;
        }
        refuse(path, node, findings);
        return empty();
    }

    private String beside(String file, YamlPath path, Node node, Findings findings) {
        try {
            return findings.files()
                    .read(file, LARGEST_FILE)
                    .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                    .map(text -> whole ? text : text.stripTrailing())
                    .map(findings::sealed)
                    .orElseGet(() -> findings.sealed(""));
        } catch (FileRefusedException refused) {
            findings.problem(path, node, file + " " + refused.getMessage(), refused.hint());
            return empty();
        }
    }

    /** Reports an inline secret in a field that requires a reference. */
    static void refuse(YamlPath path, Node node, Findings findings) {
        findings.problem(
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
