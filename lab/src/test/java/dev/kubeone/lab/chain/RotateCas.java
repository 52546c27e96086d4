package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ApiProbe;
import java.util.List;

/** Replaces the CAs under load from outside and from a pod. The worker is killed in every phase. */
final class RotateCas extends Scenario {
    private static final String CAS = "cd " + PKI + " && sha256sum {,front-proxy-,etcd/}ca.{crt,key}";
    private static final String STATIC_POD = """
            cat >/etc/kubernetes/manifests/vip.yaml <<END
            ---
            {apiVersion: v1, kind: Pod, metadata: {name: vip, namespace: kube-system}, spec: {hostNetwork: true, terminationGracePeriodSeconds: 1,
             containers: [{name: vip, image: "docker.io/library/busybox:1.35", command: [sleep, 77d], volumeMounts: [{name: admin, mountPath: /admin.conf}]}],
             volumes: [{name: admin, hostPath: {path: /etc/kubernetes/admin.conf}}]}}
            END
            timeout 60 sh -c 'until pgrep -fx "sleep 77d"; do sleep 1; done'
            """;

    @Override
    void run() {
        onFirst("cp /etc/kubernetes/admin.conf /root/leaked.conf; cp " + PKI + "ca.crt /root/old-ca.crt\n"
                + STATIC_POD);
        var before = onFirst(CAS).lines().toList();
        var pod = new PodProbe(hosts);

        try (var probe = new ApiProbe(hosts, 5)) {
            phase(probe, "rotate", "ca");
            assertThat(succeed("drift")).contains("has completed its trust phase");
            assertThat(client("rotate", "ca", "--dry-run").output())
                    .contains("[NoDependents]", "Deployment default/pod-probe");
            phase(probe, "rotate", "ca", "--restart-workloads");
            assertThat(withLeakedCertificate()).contains("NAME");
            phase(probe, "rotate", "ca");

            var fromPod = pod.take();
            System.out.println("  " + probe.summary() + "; " + fromPod.size() + " from the pod");
            assertThat(probe.failed()).isEmpty();
            assertThat(fromPod)
                    .hasSizeGreaterThan(probe.sent() / 2)
                    .filteredOn(line -> !line.matches("ok|retried"))
                    .isEmpty();
        }

        assertThat(onFirst(CAS).lines()).doesNotContainAnyElementsOf(before);
        assertThat(withLeakedCertificate()).doesNotContain("NAME").containsPattern("logged in|credentials|certificate");
        assertThat(kubectl("get configmaps --all-namespaces -o json")
                        .contains(onFirst("tail -3 /root/old-ca.crt | head -1").strip()))
                .as("a ConfigMap has the old CA")
                .isFalse();
        cluster.controlPlanes.forEach(
                host -> assertThat(hosts.onHost(host, "find " + PKI)).doesNotContain("rotation", "signing"));
        onFirst(
                "cmp /proc/$(pgrep -fx 'sleep 77d')/root/admin.conf /etc/kubernetes/admin.conf && rm /etc/kubernetes/manifests/vip.yaml");
        kubectl("delete deployment pod-probe --cascade=foreground");
    }

    private void phase(ApiProbe probe, String... command) {
        killingAt(List.of("InstallKeys"), command);
        probe.reloadKubeconfig();
        invariants.reconnect();
    }

    /** Trusts the current CAs, so that only the client certificate is tested. */
    private String withLeakedCertificate() {
        return hosts.tryOnHost(
                        controlPlane(1),
                        "kubectl --kubeconfig /root/leaked.conf --certificate-authority " + PKI
                                + "ca.crt get nodes </dev/null 2>&1")
                .output();
    }
}
