package dev.kubeone.model.messages;

import dev.kubeone.model.beside.PackedText;
import dev.kubeone.model.digest.Sha256;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The contents of local files referenced by a manifest. Each content is stored once, however often it is referenced.
 *
 * <p>To use a file in a step, put its {@link #reference} in the step's inputs. The plan then contains only the digest,
 * and the content is passed to the step separately.
 *
 * @param fields the hex SHA-256 of each file, keyed by the manifest field that references it
 * @param contents the gzipped, base64-encoded content, keyed by its SHA-256; sealed in a request
 */
public record NamedFiles(Map<String, String> fields, Map<String, String> contents) {
    public static final NamedFiles NONE = new NamedFiles(Collections.emptyMap(), Collections.emptyMap());

    /** The field of the CA bundle. */
    public static final String CERTIFICATES = "certificateAuthority.file";

    private static final String REFERENCE = "content:";
    private static final int DIGITS = 64;

    public NamedFiles {
        fields = Collections.unmodifiableMap(new TreeMap<>(fields));
        contents = Collections.unmodifiableMap(new TreeMap<>(contents));
    }

    /** @param texts file contents, keyed by the manifest field that references each file */
    public static NamedFiles pack(Map<String, String> texts) {
        var fields = new TreeMap<String, String>();
        var contents = new TreeMap<String, String>();
        texts.forEach((field, text) -> {
            var digest = digest(text);
            fields.put(field, digest);
            contents.computeIfAbsent(digest, any -> PackedText.pack(text));
        });
        return new NamedFiles(fields, contents);
    }

    /** Returns a copy that also has these texts of the manifest itself, which no field references. */
    public NamedFiles and(Collection<String> texts) {
        var all = new TreeMap<>(contents);
        texts.forEach(text -> all.computeIfAbsent(digest(text), any -> PackedText.pack(text)));
        return new NamedFiles(fields, all);
    }

    /** Returns a copy in which each packed content is sealed, or opened. */
    public NamedFiles withPacked(UnaryOperator<String> change) {
        var changed = new TreeMap<>(contents);
        changed.replaceAll((digest, packed) -> change.apply(packed));
        return new NamedFiles(fields, changed);
    }

    /** The placeholder for a text of the manifest, or the text itself in a request that an earlier release stored. */
    public String referenceTo(String text) {
        var digest = digest(text);
        return contents.containsKey(digest) ? REFERENCE + digest : text;
    }

    /** The hex SHA-256 of the file that a field references, or "" if there is none. */
    public String digestOf(String field) {
        return fields.getOrDefault(field, "");
    }

    /** The placeholder for the file in a step's inputs, or "" if the field references no file. */
    public String reference(String field) {
        return fields.containsKey(field) ? REFERENCE + fields.get(field) : "";
    }

    /** The content of the file that a field references. */
    public Optional<String> text(String field) {
        return Optional.ofNullable(fields.get(field)).flatMap(this::content);
    }

    /** Returns only the contents that the given values reference. */
    public NamedFiles referredToBy(Collection<String> values) {
        var needed = new TreeMap<String, String>();
        values.stream()
                .filter(NamedFiles::isReference)
                .map(value -> value.substring(REFERENCE.length()))
                .filter(contents::containsKey)
                .forEach(digest -> needed.put(digest, contents.get(digest)));
        return needed.isEmpty() ? NONE : new NamedFiles(Collections.emptyMap(), needed);
    }

    /** Returns only the file that the given field references. */
    public NamedFiles only(String field) {
        var kept = new TreeMap<>(fields);
        kept.keySet().removeIf(other -> !other.equals(field));
        return new NamedFiles(kept, referredToBy(List.of(reference(field))).contents());
    }

    /** Whether a step input is a content reference. */
    public static boolean isReference(String value) {
        return value.length() == REFERENCE.length() + DIGITS && value.startsWith(REFERENCE);
    }

    /** Resolves a content reference. Other values are returned unchanged. */
    public String resolve(String value) {
        if (!isReference(value)) {
            return value;
        }
        return content(value.substring(REFERENCE.length()))
                .orElseThrow(() -> new IllegalStateException("missing content for " + value));
    }

    private Optional<String> content(String digest) {
        return Optional.ofNullable(contents.get(digest)).map(packed -> PackedText.unpack(packed, digest));
    }

    /** SHA-256 in hex. */
    public static String digest(String text) {
        return Sha256.hex(text);
    }
}
