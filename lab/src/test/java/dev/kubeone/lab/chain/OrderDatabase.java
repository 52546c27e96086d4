package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

/** A StatefulSet whose data is on a volume of the worker node. */
record OrderDatabase(Scenario scenario) {
    private static final String OBJECTS = """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: orders}
            spec:
              capacity: {storage: 1Gi}
              accessModes: [ReadWriteOnce]
              local: {path: /srv}
              nodeAffinity:
                required: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}]}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: orders}
            spec:
              serviceName: orders
              selector: {matchLabels: {app: orders}}
              template:
                metadata: {labels: {app: orders}}
                spec:
                  terminationGracePeriodSeconds: 1
                  tolerations: [{key: only, value: db}]
                  containers:
                    - {name: orders, image: "docker.io/library/busybox:1.35", command: [sleep, "1d"], volumeMounts: [{name: data, mountPath: /data}]}
              volumeClaimTemplates:
                - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
            """;

    void deploy() {
        scenario.create(OBJECTS);
        inPod("seq 100000 >/data/orders");
    }

    void assertIntact() {
        assertThat(inPod("seq 100000 | cmp - /data/orders && wc -l </data/orders"))
                .isEqualTo("100000");
    }

    private String inPod(String command) {
        scenario.kubectl("rollout status statefulset/orders --timeout=120s");
        return scenario.kubectl("exec orders-0 -- sh -c '" + command + "'");
    }
}
