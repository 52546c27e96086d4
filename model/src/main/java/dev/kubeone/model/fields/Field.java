package dev.kubeone.model.fields;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The rule, default and example of a manifest field. Every component of a {@link Block} is a field: it has the component's name
 * and type, and its {@code @param} is the description in the reference. On a list or a map, the rule applies to each value.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Field {
    /** In {@link #like}, the Kubernetes version that new clusters get. */
    String DEFAULT_VERSION = "DEFAULT_VERSION";

    TextCheck is() default TextCheck.ANY;

    NumberCheck in() default NumberCheck.POSITIVE;

    /** The check of a map's keys. */
    TextCheck keys() default TextCheck.ANY;

    /** The only valid strings. A component of an enum type does not need it. */
    String[] oneOf() default {};

    Form as() default Form.LINE;

    /** The default: the string itself, or else JSON, in which names need no quotes. */
    String or() default "";

    /** Limits {@link #or} to the blocks directly below this one. */
    Class<? extends Record> below() default Record.class;

    /** How the reference shows a default that is not a plain value, or that depends on other fields. */
    String shown() default "";

    /** An example in YAML. */
    String like() default "";

    boolean required() default false;

    /** Marks a component that the reader derives, and that a manifest cannot set. */
    boolean internal() default false;

    /** How a string, or a mapping without a schema, is read. */
    enum Form {
        LINE,
        LINES,
        /** A reference, or an inline secret that is sealed. */
        SECRET,
        /** Like {@link #SECRET}, and a file keeps the white space at its end. */
        SECRET_FILE,
        SECRET_REFERENCE,
        /** Sealed if it looks like a secret. */
        PARAMETER,
        HELM_VALUES,
        /** The name of an operating system in the catalog. */
        OPERATING_SYSTEM
    }
}
