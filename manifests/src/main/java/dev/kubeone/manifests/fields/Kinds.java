package dev.kubeone.manifests.fields;

import dev.kubeone.manifests.rules.NumberCheck;
import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.BooleanValue;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.FreeMap;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.MapOf;
import dev.kubeone.manifests.schema.Parameter;
import dev.kubeone.manifests.schema.Secret;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.Text;
import dev.kubeone.manifests.schema.Type;
import dev.kubeone.manifests.schema.Values;
import dev.kubeone.manifests.schema.WholeNumber;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** Shorthand factories for the field tables. */
final class Kinds {
    static final Type<Boolean> SWITCH = new BooleanValue();
    static final Type<String> SECRET = new Secret(true);

    /** Accepts only a secret reference, not an inline secret. */
    static final Type<String> SECRET_REFERENCE = new Secret(false);

    static final Type<Map<String, Object>> FREE = new FreeMap();

    private Kinds() {}

    static Field<String> text(String name, TextCheck check, String meaning) {
        return Field.of(name, new Text(check), meaning);
    }

    static Field<Boolean> flag(String name, String meaning) {
        return Field.of(name, SWITCH, meaning).or(false);
    }

    static Field<List<String>> texts(String name, TextCheck check, String meaning) {
        return Field.of(name, new ListOf<>(new Text(check)), meaning);
    }

    static Field<Map<String, String>> map(String name, TextCheck keys, TextCheck values, String meaning) {
        return Field.of(name, new MapOf<>(keys, new Text(values)), meaning);
    }

    /** Declares parameters for addon templates. */
    static Field<Map<String, String>> parameters(String name, String meaning) {
        return Field.of(name, new MapOf<>(TextCheck.PARAMETER, new Parameter()), meaning);
    }

    /** Declares a secret reference. Every secret in the manifest is declared with this type. */
    static Field<String> secret(String name, String meaning) {
        return Field.of(name, SECRET, meaning);
    }

    static Field<Integer> number(String name, NumberCheck check, String meaning) {
        return Field.of(name, new WholeNumber(check), meaning);
    }

    /** Declares a block that has no fields and is significant only by its presence. */
    static <R> Field<R> marker(String name, String title, Supplier<R> maker, String meaning) {
        return Field.of(name, shape(title, v -> maker.get()), meaning).orNull().like("{}");
    }

    static <R> Shape<R> shape(String title, Function<Values, R> maker, Field<?>... fields) {
        return new Shape<>(title, UnsupportedFields.INSTANCE, maker, fields);
    }
}
