package dev.kubeone.model.fields;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a record whose components are {@linkplain Field fields}. On a component, it replaces the title of its record. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT})
public @interface Block {
    /** The type name in the reference, in which {@code %s} is the name of the field. */
    String value();
}
