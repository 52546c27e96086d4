package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;

/** An API server that needs about four seconds for each new client keeps its clients, so that a long list finishes. */
final class SlowDownApiServer extends Scenario {
    /** Ignores a connection for its first three and a half seconds, as a server with a full accept queue does. */
    private static final String SLOW = """
            nft -f - <<'END'
            table ip slow {
              set seen { type inet_service; flags dynamic, timeout; timeout 30s; }
              set young { type inet_service; flags dynamic, timeout; timeout 3500ms; }
              chain input {
                type filter hook input priority -10;
                tcp dport 6443 tcp flags syn tcp sport != @seen add @seen { tcp sport } add @young { tcp sport }
                tcp dport 6443 tcp flags syn tcp sport @young drop
              }
            }
            END
            curl -ks -o /dev/null -w '%{time_total}' https://127.0.0.1:6443/readyz
            """;

    /** Reads the list so slowly that it takes 45 seconds. */
    private static final String LIST = """
            set -e
            field() { sed -n "s/.*client-$1-data: //p" /etc/kubernetes/admin.conf | base64 -d; }
            list() { curl -ksS --http1.1 --cert <(field certificate) --key <(field key) "$@" 'https://%s:6443/api/v1/configmaps'; }
            list --limit-rate $(($(list | wc -c) / 45)) | jq -r .kind
            """;

    @Override
    void run() {
        var host = controlPlane(3);
        // The list must be larger than the buffers of the connection.
        onFirst("head -c 750000 /dev/urandom | base64 -w 0 >/run/large");
        kubectl("create namespace large");
        IntStream.range(0, 12).forEach(n -> kubectl("-n large create configmap c" + n + " --from-file=/run/large"));
        var since = hosts.onHost(host, "date +@%s").strip();
        try {
            var seconds = Double.parseDouble(hosts.onHost(host, SLOW));
            System.out.println("  /readyz takes " + seconds + " s");
            assertThat(seconds).isBetween(3.5, 8.0);

            assertThat(onFirst(LIST.formatted(cluster.addressOf(host))).strip()).isEqualTo("ConfigMapList");
            assertThat(hosts.onHost(host, "journalctl -qu api-watchdog --since " + since))
                    .isBlank();
        } finally {
            hosts.tryOnHost(host, "nft delete table ip slow");
        }
        kubectl("delete namespace large");
    }
}
