package dev.kubeone.lab.chain;

import dev.kubeone.lab.ChangingCluster;
import dev.kubeone.lab.LabHosts;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/**
 * Sends five requests per second to the API from a pod on the first worker. The client is kubectl, which reads the CA once
 * and its token again every minute, like most controllers. An API server that stops responds to requests on open
 * connections with 503; the probe repeats such a request once, as client-go does.
 */
final class PodProbe {
    private static final String LOG = "/var/log/pod-probe/results";
    private static final String OBJECTS = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: pod-probe}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
            subjects: [{kind: ServiceAccount, name: default, namespace: default}]
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: pod-probe}
            spec:
              selector: {matchLabels: {app: pod-probe}}
              template:
                metadata: {labels: {app: pod-probe}}
                spec:
                  nodeName: %s
                  terminationGracePeriodSeconds: 1
                  containers:
                    - name: probe
                      image: docker.io/library/busybox:1.35
                      command:
                        - sh
                        - -c
                        - |
                          /libc/ld-linux-x86-64.so.2 --library-path /libc /kubectl proxy 2>>/results/errors &
                          get() { timeout 20 wget -q -O /dev/null 'http://127.0.0.1:8001/api/v1/namespaces/default/configmaps?limit=1'; }
                          probe() {
                            if said=$(get 2>&1); then echo ok
                            elif [ "${said#* 503 }" != "$said" ] && sleep 1 && get; then echo retried
                            else echo "$(date +%%T) $said"
                            fi
                          }
                          until wget -q -O /dev/null http://127.0.0.1:8001/version 2>/dev/null; do sleep 0.2; done
                          while sleep 0.1; do
                            probe >>/results/results &
                          done
                      volumeMounts:
                        - {name: kubectl, mountPath: /kubectl}
                        - {name: results, mountPath: /results}
                        # A kubectl that is built from source needs the host's C library.
                        - {name: libc, mountPath: /libc, readOnly: true}
                  volumes:
                    - {name: kubectl, hostPath: {path: /usr/bin/kubectl, type: File}}
                    - {name: libc, hostPath: {path: /usr/lib/x86_64-linux-gnu}}
                    - {name: results, hostPath: {path: /var/log/pod-probe, type: DirectoryOrCreate}}
            """;

    private final LabHosts hosts;

    PodProbe(LabHosts hosts) {
        this.hosts = hosts;
        hosts.onHost(
                hosts.controlPlane(1),
                ChangingCluster.KUBECTL + "apply -f - <<'END'\n" + OBJECTS.formatted(hosts.worker(1)) + "END\n");
        Awaitility.await("the first request from the pod")
                .atMost(Duration.ofMinutes(2))
                .until(() -> hosts.soon(hosts.worker(1), "grep -qs ok " + LOG));
        take();
    }

    /** Returns one line for each request since the previous call: "ok", "retried", or the time and the error. */
    List<String> take() {
        return hosts.onHost(hosts.worker(1), "mv %1$s %1$s.taken && cat %1$s.taken".formatted(LOG))
                .lines()
                .toList();
    }
}
