package dev.kubeone.manifests.schema;

import org.jspecify.annotations.Nullable;

/**
 * The definition of a field. Parsing, defaulting, unknown-field detection and the reference are all derived from it.
 *
 * @param fallback the value if the field is absent, or null
 * @param defaultText the default as shown in the reference, or ""
 * @param nullable whether an absent field is null in the record rather than the type's empty value
 * @param meaning the description for the reference
 * @param example an example value in YAML syntax, or ""
 */
public record Field<T>(
        String name,
        Type<T> type,
        @Nullable T fallback,
        String defaultText,
        boolean nullable,
        boolean required,
        String meaning,
        String example) {

    public static <T> Field<T> of(String name, Type<T> type, String meaning) {
        return new Field<>(name, type, null, "", false, false, meaning, "");
    }

    /** Sets the default value. */
    public Field<T> or(T value) {
        return or(value, String.valueOf(value));
    }

    public Field<T> or(@Nullable T value, String text) {
        return new Field<>(name, type, value, text, nullable, required, meaning, example);
    }

    /** Documents a default that depends on other fields. */
    public Field<T> orDerived(String text) {
        return or(null, text);
    }

    public Field<T> must() {
        return new Field<>(name, type, fallback, defaultText, nullable, true, meaning, example);
    }

    public Field<T> orNull() {
        return new Field<>(name, type, fallback, defaultText, true, required, meaning, example);
    }

    public Field<T> like(String text) {
        return new Field<>(name, type, fallback, defaultText, nullable, required, meaning, text);
    }

    @Nullable
    T absent() {
        return fallback != null || nullable ? fallback : type.empty();
    }
}
