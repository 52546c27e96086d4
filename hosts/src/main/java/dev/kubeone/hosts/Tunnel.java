package dev.kubeone.hosts;

/** A local loopback port that is forwarded into a host's network. */
public interface Tunnel extends AutoCloseable {
    int localPort();

    @Override
    void close();
}
