package dev.kubeone.steps.step;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** What is the same for every instance of a {@link Step}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Does {
    /** The title that plans show: a verb phrase. */
    String value();

    /** Whether the step changes nothing, and blocks later steps until a condition is true. */
    boolean gate() default false;

    /** Whether the step can succeed only while its host runs pods. It then stops waiting once that is impossible. */
    boolean needsNode() default false;

    /** Whether the step makes its host a node, whose services are not expected to run before it ends. */
    boolean startsNode() default false;

    /** Whether the step's script is read-only, so that a cancellation does not need to wait for it. */
    boolean readOnly() default false;
}
