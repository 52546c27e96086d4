package dev.kubeone.simulation;

/** The steps after which tests cancel a run: every fifth and the last, or all with {@code -Dkubeone.steps=all}, as in CI. */
final class CancelPoints {
    private static final int EVERY = "all".equals(System.getProperty("kubeone.steps")) ? 1 : 5;

    private CancelPoints() {}

    static boolean include(int done, int steps) {
        return (steps - done) % EVERY == 0;
    }
}
