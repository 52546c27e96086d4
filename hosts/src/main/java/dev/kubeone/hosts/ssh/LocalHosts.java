package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** Adds this machine to the hosts that are reached over SSH, if the worker offers it. */
public final class LocalHosts implements Hosts {
    private final Hosts remote;
    private final boolean offered;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newCachedThreadPool(SshHosts.daemons("local-host"));

    /** @param offered whether commands may run on this machine; otherwise every use of a local address fails */
    public LocalHosts(Hosts remote, boolean offered) {
        this.remote = remote;
        this.offered = offered;
    }

    public Hosts remote() {
        return remote;
    }

    @Override
    public HostSession session(HostAddress address) {
        return address.local()
                ? new LocalSession(address, () -> shell(address), threads, closed)
                : remote.session(address);
    }

    private Shell shell(HostAddress at) {
        if (!offered) {
            throw refused(
                    at,
                    "This worker does not run commands on its own machine. Only the worker of local mode does.",
                    "Run single-node without a Temporal server address or profile, and without KUBEONE_TRUST=server.",
                    null);
        }
        requireOwnAddress(at);
        var user = System.getProperty("user.name");
        return new LocalShell(new HostAddress(at.name(), at.host(), at.port(), user, "", "", "", "", "", null, ""));
    }

    /** Keeps a request that was meant for another machine from changing this one. */
    private static void requireOwnAddress(HostAddress at) {
        var next = "Pass an IP address of this machine with --node-address.";
        try {
            if (NetworkInterface.getByInetAddress(InetAddress.getByName(at.host())) == null) {
                throw refused(at, at.host() + " is not an address of the worker's machine.", next, null);
            }
        } catch (IOException e) {
            throw refused(at, "Could not check the address " + at.host() + ": " + Failures.reason(e) + ".", next, e);
        }
    }

    private static HostException refused(HostAddress at, String why, String next, @Nullable Throwable cause) {
        return Failures.of(HostException.Kind.CREDENTIALS, at, why, next, cause);
    }

    @Override
    public void close() {
        closed.countDown();
        remote.close();
    }
}
