package dev.kubeone.lab;

import dev.kubeone.testing.NeedsLab;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks a test with fewer than three control planes. One such test runs in parallel with one {@link HighlyAvailable} test,
 * which is what two cores can bear. A test that needs the whole machine is also {@code @Isolated}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@NeedsLab
@ResourceLock(LabHosts.USUAL)
@interface OnLabHosts {
    /** Marks a test with three control planes. */
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @NeedsLab
    @ResourceLock("the highly available cluster")
    @interface HighlyAvailable {}
}
