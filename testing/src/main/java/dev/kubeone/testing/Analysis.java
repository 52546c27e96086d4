package dev.kubeone.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Marks a test that analyzes the code instead of running it, and therefore runs only with the build's other static analysis. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(
        named = "kubeone.analysis",
        matches = "true",
        disabledReason = "static analysis: add -Panalysis")
public @interface Analysis {}
