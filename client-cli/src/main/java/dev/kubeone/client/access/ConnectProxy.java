package dev.kubeone.client.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An HTTP CONNECT proxy through the first reachable control plane host. It fails over if the connection is lost. */
public final class ConnectProxy implements HttpListener.Handler, AutoCloseable {
    private static final Pattern CONNECT =
            Pattern.compile("CONNECT ((?:\\[[0-9A-Fa-f:.]+]|\\w[\\w.-]*):\\d{1,5}) HTTP/1\\.[01]");

    /** What {@code ssh -v} logs once the host has connected to the destination. */
    private static final String OPENED = "master session id";

    /** Without that line or an error, the connection is assumed to be open after this time. */
    private static final int OPEN_SECONDS = 10;

    private final List<HostConfig> controlPlanes;
    private final ConsoleContext console;
    private final boolean acceptNewHostKeys;
    private @Nullable SshMaster master;

    public ConnectProxy(List<HostConfig> controlPlanes, ConsoleContext console, boolean acceptNewHostKeys) {
        this.controlPlanes = List.copyOf(controlPlanes);
        this.console = console;
        this.acceptNewHostKeys = acceptNewHostKeys;
    }

    /**
     * Logs in, unless the connection is open.
     *
     * @throws OperatorException if that fails on every host
     */
    public void connect() throws IOException {
        master();
    }

    private synchronized SshMaster master() throws IOException {
        if (master != null && master.alive()) {
            return master;
        }
        close();
        var failures = new ArrayList<OperatorException>();
        for (var host : controlPlanes) {
            try {
                var opened = SshMaster.open(host, console, acceptNewHostKeys);
                failures.forEach(failure -> console.warn(failure.failure().sentence()));
                console.err().println("Connected to " + opened.host());
                master = opened;
                return opened;
            } catch (OperatorException e) {
                failures.add(e);
            }
        }
        throw failures.get(0);
    }

    @Override
    public void handle(String request, Socket client) throws IOException {
        var connect = CONNECT.matcher(request);
        if (!connect.matches()) {
            HttpListener.respond(client, "400 Bad Request", "This proxy supports only CONNECT HOST:PORT.");
            return;
        }
        try {
            tunnel(master(), connect.group(1), client);
        } catch (OperatorException e) {
            refuse(client, e.failure().sentence());
        }
    }

    private void tunnel(SshMaster through, String destination, Socket client) throws IOException {
        var ssh = through.forward(destination);
        try {
            if (!opened(ssh)) {
                refuse(client, through.host() + " could not connect to " + destination + ", or forbids TCP forwarding");
                return;
            }
            client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
            HttpListener.THREADS.start(() -> upload(client, ssh));
            copy(ssh.getInputStream(), client.getOutputStream());
        } finally {
            ssh.destroy();
        }
    }

    private static boolean opened(Process ssh) {
        var log = ssh.errorReader(UTF_8);
        return CompletableFuture.supplyAsync(
                        () -> log.lines().anyMatch(line -> line.contains(OPENED)), HttpListener.THREADS::start)
                .completeOnTimeout(true, OPEN_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private void refuse(Socket client, String why) throws IOException {
        console.warn(why);
        HttpListener.respond(client, "503 Service Unavailable", why);
    }

    private static void upload(Socket client, Process ssh) {
        try (var out = ssh.getOutputStream()) {
            copy(client.getInputStream(), out);
        } catch (IOException closed) {
            ssh.destroy();
        }
    }

    private static void copy(InputStream in, OutputStream out) throws IOException {
        var buffer = new byte[32 * 1024];
        for (var length = in.read(buffer); length >= 0; length = in.read(buffer)) {
            out.write(buffer, 0, length);
            out.flush();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        var open = master;
        master = null;
        if (open != null) {
            open.close();
        }
    }
}
