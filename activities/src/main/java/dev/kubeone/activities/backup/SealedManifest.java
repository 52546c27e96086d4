package dev.kubeone.activities.backup;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.model.messages.UserContent;
import dev.kubeone.sealing.SealingException;
import dev.kubeone.sealing.WorkerKey;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decrypts the inline secrets of a manifest, so that its copy in a backup does not depend on this worker's key. */
final class SealedManifest {

    private static final Logger LOG = LoggerFactory.getLogger(SealedManifest.class);
    private static final String VALUE = "([\"']?)(sealed:[A-Za-z0-9+/=_-]+)\\1";
    private static final Pattern INLINE_VALUES =
            Pattern.compile("(?m)" + UserContent.SEALED_VALUES + ": " + VALUE + "$");
    private static final Pattern SEALED = Pattern.compile("(?m)(?<=[:-] |[:,\\[](?=\"))" + VALUE + "(?=$|[,}\\]])");

    private SealedManifest() {}

    /** JSON is valid YAML. Inline values are a JSON object, which can contain more secrets. */
    static String opened(String yaml, WorkerKey key) {
        return opened(
                opened(yaml, INLINE_VALUES, key::open),
                SEALED,
                value -> TextNode.valueOf(key.open(value)).toString());
    }

    private static String opened(String yaml, Pattern pattern, UnaryOperator<String> open) {
        return pattern.matcher(yaml).replaceAll(found -> {
            try {
                return Matcher.quoteReplacement(open.apply(found.group(2)));
            } catch (SealingException e) {
                LOG.warn("a secret remains sealed in the backup's manifest: {}", e.getMessage());
                return Matcher.quoteReplacement(found.group());
            }
        });
    }
}
