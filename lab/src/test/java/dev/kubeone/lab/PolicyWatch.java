package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two pods on every node that keep sending requests which a NetworkPolicy denies. They log to the host, so that the
 * seconds after a reboot count too.
 */
record PolicyWatch(LabHosts hosts, ChangingCluster cluster) {
    private static final String LOG = "/var/log/policy-watch/requests";
    private static final String POLICY = """
            {apiVersion: v1, kind: Namespace, metadata: {name: policies}}
            ---
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: closed, namespace: policies}
            spec:
              podSelector: {matchLabels: {app: closed}}
              policyTypes: [Ingress, Egress]
              egress:
                - to:
                    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
                      podSelector: {matchLabels: {k8s-app: kube-dns}}
                  ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]
            """;

    private static final String SERVICE = """
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: %1$s, namespace: policies}
            spec: {selector: {app: %1$s}, ports: [{port: 80}], publishNotReadyAddresses: true}
            """;

    /** The host's SSH port needs no kube-proxy, so it shows a gap from the pod's first moment on. */
    private static final String PODS = """
            ---
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: {name: %1$s, namespace: policies}
            spec:
              selector: {matchLabels: {app: %1$s}}
              template:
                metadata: {labels: {app: %1$s}}
                spec:
                  terminationGracePeriodSeconds: 1
                  tolerations: [{key: node-role.kubernetes.io/control-plane}]
                  volumes: [{name: log, hostPath: {path: /var/log/policy-watch, type: DirectoryOrCreate}}]
                  containers:
                    - name: watch
                      image: docker.io/library/busybox:1.35
                      env: [{name: HOST, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}]
                      volumeMounts: [{name: log, mountPath: /log}]
                      command:
                        - sh
                        - -c
                        - |
                          httpd -h /etc
                          denied() {
                            while :; do
                              if nc -w 1 $1 $2 -e true 2>/dev/null; then echo "`date` %1$s reached $1:$2"; else echo denied; fi
                              sleep 0.2
                            done >>/log/requests
                          }
                          %2$s
            """;

    /** Does nothing if the pod network is not Canal. */
    void deploy() {
        if (isEnforced()) {
            apply(POLICY + SERVICE.formatted("open") + SERVICE.formatted("closed"));
            apply(PODS.formatted("open", "denied " + address("closed") + " 80")
                    + PODS.formatted("closed", "denied $HOST 22 & denied " + address("open") + " 80"));
        }
    }

    /** Also checks that the same connections work without the policy, and that the closed pods resolve names. */
    void assertNothingPassed() {
        if (!isEnforced()) {
            return;
        }
        kubectl("rollout status daemonset/open daemonset/closed --timeout=120s");
        for (var host : cluster.all()) {
            var pod = "exec $(" + ChangingCluster.KUBECTL
                    + "-n policies get pod -o name --field-selector spec.nodeName=" + host + " -l app=";
            kubectl(pod + "open) -- sh -ec 'nc -w 5 $HOST 22 -e true; nc -w 5 " + address("open") + " 80 -e true'");
            assertThat(kubectl(pod + "closed) -- nslookup -type=a open.policies.svc.cluster.local"))
                    .as("DNS on " + host)
                    .contains(address("open"));
            assertThat(hosts.onHost(host, "tr -d '\\0' <" + LOG + " | sort -u").lines())
                    .as("denied requests on " + host)
                    .containsExactly("denied");
        }
    }

    private boolean isEnforced() {
        return hosts.tryOnHost(cluster.controlPlanes.get(0), "test -e /etc/cni/net.d/10-canal.conflist")
                        .code()
                == 0;
    }

    private String address(String service) {
        return kubectl("get service " + service + " -o jsonpath={.spec.clusterIP}");
    }

    private void apply(String objects) {
        cluster.kubectl("apply -f - <<'END'\n---\n" + objects + "END\n");
    }

    private String kubectl(String arguments) {
        return cluster.kubectl("-n policies " + arguments);
    }
}
