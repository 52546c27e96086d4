package dev.kubeone.manifests.reading;

import java.lang.management.ManagementFactory;

/** Measures CPU time, which is independent of machine load. */
final class CpuTime {
    private CpuTime() {}

    /** Returns the CPU time of the current thread in milliseconds. */
    static long ofThisThread() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1_000_000;
    }
}
