package dev.kubeone.manifests.yaml;

/** A value in a document, with aliases and merge keys resolved. */
public sealed interface YamlValue permits YamlScalar, YamlList, YamlMap {
    /** The 1-based line in the source text, or 0 if the value has no source. */
    int line();

    /** The 1-based column in the source text. */
    int column();

    /** Returns whether the values are equal, ignoring formatting and key order. */
    boolean same(YamlValue other);

    /** Returns whether the value is empty, {@code ~} or {@code null}. */
    default boolean isNull() {
        return this instanceof YamlScalar scalar && scalar.isNothing();
    }
}
