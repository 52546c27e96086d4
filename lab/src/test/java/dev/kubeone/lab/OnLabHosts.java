package dev.kubeone.lab;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Marks a test that needs real hosts and runs in isolation. The test is skipped with a warning unless KUBEONE_LAB=1.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(OnLabHosts.Condition.class)
@Isolated
@interface OnLabHosts {

    /**
     * Marks a lab test that mostly waits, and can run in parallel with a test that locks other hosts. See {@link
     * LabHosts#USUAL}.
     */
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @ExtendWith(OnLabHosts.Condition.class)
    @interface SideBySide {}

    /** Reports skipped tests on standard error. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            if ("1".equals(System.getenv("KUBEONE_LAB"))) {
                return ConditionEvaluationResult.enabled("KUBEONE_LAB=1");
            }
            System.err.println("*** NOT TESTED ON REAL HOSTS: " + context.getDisplayName()
                    + ". Set KUBEONE_LAB=1 (needs Docker and the lab's mirror: lab/lab mirror), or run .ci/run.");
            return ConditionEvaluationResult.disabled("tests on real hosts require KUBEONE_LAB=1");
        }
    }
}
