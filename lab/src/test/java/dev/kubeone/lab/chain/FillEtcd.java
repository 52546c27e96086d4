package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Fills etcd with old revisions until it raises NOSPACE, and repairs it. A manifest cannot set a quota below 2 GiB, so one member's
 * is lowered by hand. Its alarm applies to all members, and the same run reverts the edit after the alarm is disarmed.
 */
final class FillEtcd extends Scenario {
    /** The kubelet must not see sed's temporary file. */
    private static final String LOWER_QUOTA = """
            set -e
            sed 's/^\\( *\\)- etcd$/&\\n\\1- --quota-backend-bytes=%1$d/' /etc/kubernetes/manifests/etcd.yaml >/root/etcd.yaml
            chmod 600 /root/etcd.yaml
            mv /root/etcd.yaml /etc/kubernetes/manifests/
            timeout 120 sh -c 'until pgrep -ax etcd | grep -q quota-backend && curl -fs http://127.0.0.1:2381/health; do sleep 1; done'
            """;
    /** Overwrites the key /fill with 750 kB until etcd refuses. */
    private static final String FILL = """
            cd /etc/kubernetes/pki/etcd
            printf '{"key":"L2ZpbGw=","value":"%s"}' "$(head -c 750000 /dev/urandom | base64 -w 0)" >/tmp/fill.json
            for _ in $(seq 400); do
              curl -sS --max-time 20 --cacert ca.crt --cert peer.crt --key peer.key -d @/tmp/fill.json https://127.0.0.1:2379/v3/kv/put |
                grep 'database space exceeded' && exit
            done
            exit 1
            """;

    @Override
    void run() {
        availability.expectOutage();
        hosts.onHost(controlPlane(2), LOWER_QUOTA.formatted(largestDatabase() + 48_000_000));
        onFirst(FILL);
        assertThat(hosts.tryOnHost(controlPlane(1), KUBECTL + "create configmap refused")
                        .output())
                .contains("database space exceeded");
        var full = largestDatabase();

        assertThat(apply())
                .contains(
                        "compact etcd",
                        "defragment etcd",
                        "disarm the NOSPACE alarm",
                        "check that etcd accepts writes");

        assertThat(largestDatabase()).isLessThan(full - 20_000_000);
    }

    private long largestDatabase() {
        return cluster.controlPlanes.stream()
                .mapToLong(host -> data().etcd(host, "/v3/maintenance/status", "{}")
                        .json()
                        .required("dbSize")
                        .asLong())
                .max()
                .orElseThrow();
    }
}
