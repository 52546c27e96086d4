package dev.kubeone.steps.secrets;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.secret.FreeValue;
import dev.kubeone.model.secret.FreeValue.Place;
import dev.kubeone.model.secret.ManifestValues;
import dev.kubeone.model.secret.ManifestValues.Found;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Handles free-form manifest values that contain secret references. */
public final class SecretsInValues {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private SecretsInValues() {}

    /** Resolves the references in a JSON object. Any other text, or one without references, is returned unchanged. */
    public static String opened(String text, Place place, Secrets secrets) {
        return tree(text)
                .flatMap(tree -> {
                    var opened = ManifestValues.replace(tree.deepCopy(), place, found -> secrets.reveal(found.value()));
                    return opened.equals(tree) ? Optional.<String>empty() : Optional.of(opened.toString());
                })
                .orElse(text);
    }

    /** The secrets that {@link #opened} puts into the text. */
    public static List<Secret> secrets(String text, Place place, Secrets secrets) {
        return candidates(text, place).stream()
                .flatMap(found -> secrets.resolve(found.value()).stream())
                .toList();
    }

    /** The strings that {@link #opened} may replace. */
    public static List<Found> candidates(String text, Place place) {
        var all = new ArrayList<Found>();
        tree(text)
                .ifPresent(tree -> ManifestValues.replace(tree, place, found -> {
                    all.add(found);
                    return found.written();
                }));
        all.removeIf(found -> found.value().equals(new FreeValue(FreeValue.Kind.TEXT, found.written())));
        return all;
    }

    private static Optional<JsonNode> tree(String text) {
        try {
            return text.startsWith("{") ? Optional.of(JSON.readTree(text)) : Optional.empty();
        } catch (JsonProcessingException yaml) {
            return Optional.empty();
        }
    }
}
