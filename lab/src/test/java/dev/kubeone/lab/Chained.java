package dev.kubeone.lab;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** Marks a class whose tests continue on one cluster, by their order. It stops at a failure, which later ones would only hide. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(Chained.StopAtFailure.class)
@interface Chained {
    /** JUnit creates one for each class. */
    final class StopAtFailure implements TestWatcher, ExecutionCondition {
        private String failed = "";

        @Override
        public void testFailed(ExtensionContext context, Throwable cause) {
            failed = context.getDisplayName();
        }

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return failed.isEmpty()
                    ? ConditionEvaluationResult.enabled("no test has failed")
                    : ConditionEvaluationResult.disabled(failed + " failed");
        }
    }
}
