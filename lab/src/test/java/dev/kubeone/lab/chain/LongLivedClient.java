package dev.kubeone.lab.chain;

import dev.kubeone.lab.ApiProbe;
import dev.kubeone.lab.LabHosts;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;

/**
 * A client on the first worker node that keeps one HTTP/2 connection to the API, as kubelets and controllers do. It is
 * kubectl proxy, so the connection is handled by client-go.
 */
final class LongLivedClient implements AutoCloseable {
    private static final AtomicInteger PORTS = new AtomicInteger(8100);

    private final LabHosts hosts;
    private final int port = PORTS.incrementAndGet();
    private final String unit = "long-lived-" + port;
    private final URI proxy;

    LongLivedClient(LabHosts hosts, URI server) {
        this.hosts = hosts;
        var address = onWorker("hostname -i").strip();
        proxy = URI.create("http://" + address + ":" + port);
        onWorker("""
                set -e
                cat >/run/%1$s.conf <<'END'
                %2$s
                END
                systemd-run --unit %1$s kubectl --kubeconfig /run/%1$s.conf --server %3$s proxy --address %4$s --port %5$d --accept-hosts .
                """.formatted(
                unit, hosts.onHost(hosts.controlPlane(1), "cat /etc/kubernetes/admin.conf"), server, address, port));
        describeServer();
    }

    /** Reconnects until the connection leads to the API server with this address. */
    void connectTo(String address) {
        Awaitility.await("a connection to " + address)
                .atMost(Duration.ofMinutes(2))
                .until(() -> {
                    onWorker("systemctl reset-failed " + unit + "; systemctl restart " + unit);
                    return describeServer().contains("\"" + address + ":6443\"");
                });
    }

    private String describeServer() {
        return onWorker("timeout 30 sh -c 'until curl -fs " + proxy + "/api; do sleep 0.1; done'");
    }

    ApiProbe probe(int perSecond) {
        return new ApiProbe(hosts, perSecond, proxy);
    }

    private String onWorker(String line) {
        return hosts.onHost(hosts.worker(1), line);
    }

    @Override
    public void close() {
        onWorker("systemctl stop " + unit + " && rm /run/" + unit + ".conf");
    }
}
