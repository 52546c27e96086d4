package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.HostScan;

/** A host is removed only on request, and one with a bound local volume only if the loss is accepted. */
final class RemoveHostWithVolume extends Scenario {
    private static final String DATABASE = """
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: local}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], local: {path: /srv},
             nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]}]}}}}
            ---
            {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}},
             spec: {terminationGracePeriodSeconds: 1, containers: [{name: db, image: "docker.io/library/busybox:1.35", command: [sleep, 1d], volumeMounts: [{name: data, mountPath: /data}]}]}},
             volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}
            """;

    @Override
    void run() {
        var host = hosts.worker(2);
        create(DATABASE.formatted(host));
        kubectl("rollout status statefulset/db --timeout=100s");
        cluster.workers.remove(host);

        assertThat(client("apply", "-y").mustExit(DRIFT).output())
                .contains("node " + host + " matches no host in the manifest", "--remove-hosts");
        assertThat(client("apply", "-y", "--remove-hosts").mustExit(BLOCKED).output())
                .contains("default/data-db-0 of StatefulSet db", "--accept-loss volumes");
        apply("--remove-hosts", "--accept-loss", "volumes");

        assertThat(new HostScan(hosts).findings(host)).isEmpty();
        hosts.onHost(host, "test ! -e /etc/shop/motd -a ! -e /etc/containerd/conf.d/debug.toml");
    }
}
