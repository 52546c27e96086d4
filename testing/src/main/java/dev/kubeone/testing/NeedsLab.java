package dev.kubeone.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** Marks a test that needs the lab's Docker engine or binaries from its mirror. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfEnvironmentVariable(named = "KUBEONE_LAB", matches = "1", disabledReason = NeedsLab.REASON)
public @interface NeedsLab {
    String REASON = "needs the lab: run lab/lab mirror and set KUBEONE_LAB=1";
}
