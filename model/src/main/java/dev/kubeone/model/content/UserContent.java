package dev.kubeone.model.content;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.manifest.HelmRelease.HelmValues;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.secret.SecretRef;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A manifest with its files. The client seals the addons, every referenced file, inline Helm values and inline file contents, each as
 * a whole. Opening restores them exactly, so no digest depends on the sealing.
 */
public record UserContent(KubeOneCluster manifest, FileBundle files) {

    /** The only key of inline Helm values that are sealed. Its plaintext is their JSON. */
    public static final String SEALED_VALUES = "kubeone.io/sealed";

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    /** Inline texts are also added to the files, so that a plan can refer to them by digest. */
    public UserContent sealed(Function<byte[], String> seal) {
        var inline = new ArrayList<String>();
        var sealed = withInline(manifest, text -> {
            if (isSealed(text)) {
                return text;
            }
            inline.add(text);
            return seal.apply(text.getBytes(UTF_8));
        });
        return new UserContent(
                sealed,
                files.with(files.named().and(inline))
                        .withPacked(packed -> seal.apply(Base64.getDecoder().decode(packed))));
    }

    /** Returns what the user wrote. What is not sealed, as in the requests of earlier releases, stays as it is. */
    public UserContent opened(Function<String, byte[]> open) {
        var opened = withInline(manifest, text -> isSealed(text) ? new String(open.apply(text), UTF_8) : text);
        return new UserContent(withInline(opened, UserContent::once), files.withPacked(packed -> opened(packed, open)));
    }

    /** Opens the files that one step refers to. */
    public static NamedFiles opened(NamedFiles files, Function<String, byte[]> open) {
        return files.withPacked(packed -> opened(packed, open));
    }

    private static String opened(String packed, Function<String, byte[]> open) {
        return isSealed(packed) ? Base64.getEncoder().encodeToString(open.apply(packed)) : packed;
    }

    /** Serializes inline values deterministically. */
    public static String json(Map<String, Object> values) {

        return Json.text(JSON, values);
    }

    /** A second layer would be opened after the limits of the request's signer were checked. */
    private static String once(String text) {
        if (isSealed(text) || text.contains(SEALED_VALUES)) {
            throw FailureKind.MANIFEST.error(
                    "open the manifest's files and values",
                    "",
                    "a sealed text contains another one, or the reserved key " + SEALED_VALUES,
                    "write the content itself in the manifest");
        }
        return text;
    }

    private static boolean isSealed(String text) {
        return SecretRef.SEALED_IN_TEXT.matcher(text).matches();
    }

    private static KubeOneCluster withInline(KubeOneCluster manifest, UnaryOperator<String> change) {
        return manifest.toBuilder()
                .files(manifest.files().stream()
                        .map(file -> file.content().isEmpty() ? file : file.withContent(change.apply(file.content())))
                        .toList())
                .helmReleases(manifest.helmReleases().stream()
                        .map(release -> release.withValues(release.values().stream()
                                .map(values -> values.inline().isEmpty() ? values : changed(values, change))
                                .toList()))
                        .toList())
                .build();
    }

    /** The worker computes the digest of parsed values, so the text is that of parsed values too. */
    private static HelmValues changed(HelmValues values, UnaryOperator<String> change) {
        var before = values.inline().get(SEALED_VALUES) instanceof String sealed && isSealed(sealed)
                ? sealed
                : json(parsed(json(values.inline())));
        var after = change.apply(before);
        return new HelmValues(values.valuesFile(), isSealed(after) ? Map.of(SEALED_VALUES, after) : parsed(after));
    }

    private static Map<String, Object> parsed(String json) {
        try {
            return JSON.readValue(json, new TypeReference<>() {});
        } catch (JsonProcessingException quotesTheText) {
            throw FailureKind.MANIFEST.error(
                    "open inline Helm values",
                    "",
                    "the value of " + SEALED_VALUES + " is not a sealed JSON object",
                    "write the values themselves in the manifest");
        }
    }
}
