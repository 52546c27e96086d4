package dev.kubeone.manifests.yaml;

import org.jspecify.annotations.Nullable;

/** A change to a YAML document. */
sealed interface YamlChange {
    /** Replaces an entry. {@code value} is null if only the key changes. */
    record Replace(YamlPlace at, String key, @Nullable YamlValue value) implements YamlChange {}

    record Remove(YamlPlace at) implements YamlChange {}

    /** Adds an entry to an existing mapping. {@code origin} is its offset in the original, or negative. */
    record Insert(YamlPlace at, YamlValue value, boolean first, int origin) implements YamlChange {}

    /** {@code key: value} becomes {@code outer: {inner: value}}. */
    record Wrap(YamlPlace at, String outer, String inner) implements YamlChange {}

    /** Each item of a list becomes {@code {key: item}}. */
    record WrapItems(YamlPlace list, String key) implements YamlChange {}

    /** Moves an entry to another existing mapping. */
    record Move(YamlPlace from, YamlPlace to) implements YamlChange {}

    /** Appends the items of one list to another and removes the source list. */
    record Append(YamlPlace from, YamlPlace to) implements YamlChange {}
}
