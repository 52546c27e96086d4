package dev.kubeone.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Marks a test that needs only a JDK but delays the build. {@code .ci/run} runs it for every change. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(named = "kubeone.slow", matches = "true", disabledReason = "slow: add -Dkubeone.slow=true")
public @interface Slow {}
