package dev.kubeone.client.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reserves free TCP ports on the loopback interface for a server that has not bound them yet. Without a reservation,
 * clients that start at the same time would choose the same port, and all connect to the one server that gets it.
 *
 * <p>A reservation is the UDP port of the same number. It holds across users and state directories, does not keep the
 * server from binding its port, and ends with this process at the latest.
 */
final class Ports implements AutoCloseable {
    private final List<DatagramSocket> reservations = new ArrayList<>();

    /** Reserves the preferred port if it is free, or any free port otherwise. */
    int reserve(int wanted) {
        var port = wanted != 0 && tryReserve(wanted) ? wanted : 0;
        while (port == 0 || !isFree(port)) {
            try {
                port = hold(0);
            } catch (SocketException cause) {
                throw new UncheckedIOException("no free port on the loopback interface", cause);
            }
        }
        return port;
    }

    @Override
    public void close() {
        reservations.forEach(DatagramSocket::close);
    }

    private boolean tryReserve(int port) {
        try {
            hold(port);
            return true;
        } catch (SocketException taken) {
            return false;
        }
    }

    private int hold(int port) throws SocketException {
        var socket = new DatagramSocket(port, InetAddress.getLoopbackAddress());
        reservations.add(socket);
        return socket.getLocalPort();
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
