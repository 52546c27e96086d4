package dev.kubeone.activities.backup;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.sealing.SealingException;
import dev.kubeone.sealing.WorkerKey;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decrypts the inline secrets of a manifest, so that its copy in a backup does not depend on this worker's key. */
final class SealedManifest {

    private static final Logger LOG = LoggerFactory.getLogger(SealedManifest.class);
    private static final Pattern SEALED = Pattern.compile("(?m)(?<=[:-] )([\"']?)(sealed:[A-Za-z0-9+/=_-]+)\\1$");

    private SealedManifest() {}

    static String opened(String yaml, WorkerKey key) {
        return SEALED.matcher(yaml).replaceAll(found -> {
            try {
                // A JSON string is a valid YAML scalar.
                return Matcher.quoteReplacement(
                        TextNode.valueOf(key.open(found.group(2))).toString());
            } catch (SealingException e) {
                LOG.warn("a secret remains sealed in the backup's manifest: {}", e.getMessage());
                return Matcher.quoteReplacement(found.group());
            }
        });
    }
}
