package dev.kubeone.testing;

/** A real Temporal server for tests that can be killed and restarted without losing state. */
public interface TestServer extends AutoCloseable {
    String address();

    /** Returns before the server is ready. */
    void start();

    /** Kills the server without a graceful shutdown. */
    void kill();

    /** @throws AssertionError with the server's output, if it has exited unexpectedly */
    void mustRun();

    @Override
    void close();
}
