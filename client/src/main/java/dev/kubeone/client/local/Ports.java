package dev.kubeone.client.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** Finds free ports on the loopback interface. */
final class Ports {
    private Ports() {}

    /** Returns the preferred port if it is free, or any free port otherwise. */
    static int free(int wanted) {
        return isFree(wanted) ? wanted : any();
    }

    /** Returns a port like {@link #free}, but never {@code reserved}, which the caller has chosen and not bound yet. */
    static int freeExcept(int wanted, int reserved) {
        var port = free(wanted);
        while (port == reserved) {
            port = any();
        }
        return port;
    }

    private static boolean isFree(int port) {
        if (port == 0) {
            return false;
        }
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    private static int any() {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException cause) {
            throw new UncheckedIOException("no free port on the loopback interface", cause);
        }
    }
}
