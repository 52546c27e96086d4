package dev.kubeone.hosts;

/**
 * A thread-safe source of host sessions. Each host has one shared, multiplexed connection that is opened on first use,
 * kept alive, and reopened after a failure.
 */
public interface Hosts extends AutoCloseable {

    /** Returns the session for a host without connecting. Connection errors are thrown by the session's methods. */
    HostSession session(HostAddress address);

    @Override
    void close();
}
