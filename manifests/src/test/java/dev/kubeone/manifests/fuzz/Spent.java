package dev.kubeone.manifests.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/**
 * The CPU time and memory used by a thread. Both are independent of machine load.
 *
 * @param nanos CPU time
 * @param bytes allocated memory, including memory that was later freed
 */
record Spent(long nanos, long bytes) {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final long MOST_NANOS = 2_000_000_000L;
    private static final long MOST_BYTES = 64L << 20;
    private static final long MOST_BYTES_PER_BYTE = 4096;

    static Spent byThisThread() {
        return new Spent(THREADS.getCurrentThreadCpuTime(), THREADS.getCurrentThreadAllocatedBytes());
    }

    Spent since(Spent before) {
        return new Spent(nanos - before.nanos, bytes - before.bytes);
    }

    /** Allows 2 s of CPU time and total allocations of 64 MB plus 4 KB per input byte. */
    void mustBeWithin(int length) {
        if (nanos > MOST_NANOS) {
            throw new AssertionError(length + " bytes took " + nanos / 1_000_000 + " ms of work");
        }
        if (bytes > MOST_BYTES + MOST_BYTES_PER_BYTE * length) {
            throw new AssertionError(length + " bytes took " + (bytes >> 20) + " MB of memory");
        }
    }
}
