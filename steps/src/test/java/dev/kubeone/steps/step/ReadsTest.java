package dev.kubeone.steps.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("all reads share their threads")
class ReadsTest {

    @Test
    void aFailureIsThrownUnchangedAndCancelsTheOtherReads() throws InterruptedException {
        var running = new CountDownLatch(1);
        var cancelled = new CountDownLatch(1);
        var failure = new IllegalArgumentException("refused");
        try (var reads = new Reads()) {
            reads.start(() -> {
                running.countDown();
                while (!Thread.currentThread().isInterrupted()) {
                    LockSupport.park();
                }
                cancelled.countDown();
                return "";
            });
            running.await();
            assertThatThrownBy(() -> reads.start(() -> {
                                throw failure;
                            })
                            .get())
                    .isSameAs(failure);
        }
        assertThat(cancelled.await(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void moreNestedReadsThanThreadsFinish() {
        assertThat(nested(100)).isEqualTo(100);
    }

    private static int nested(int depth) {
        try (var reads = new Reads()) {
            return depth == 0 ? 0 : reads.start(() -> nested(depth - 1)).get() + 1;
        }
    }
}
