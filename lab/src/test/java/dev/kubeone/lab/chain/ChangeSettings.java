package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

/** The install has applied custom settings, and later runs change and remove them and turn features on and off. */
final class ChangeSettings extends Scenario {
    static final String DROP_IN = "version = 3\\n[debug]\\nlevel = 'warn'\\n";
    /** Takes a drop-in for containerd. */
    static final String FILES = """
            files:
              - {path: /etc/audit/policy.yaml, hosts: [controlPlane], content: "apiVersion: audit.k8s.io/v1\\nkind: Policy\\nrules: [{level: None}]"}
              - {path: /etc/containerd/conf.d/debug.toml, content: "%s"}
            """;

    static final String INITIAL = FILES.formatted(DROP_IN) + """
              - {path: /etc/shop/token, secret: planted-token}
            journald: {systemMaxUse: 1G}
            kubeletConfig: {kubeReserved: {cpu: 100m}, maxPods: 50, systemReserved: {memory: 500Mi}}
            clusterNetwork: {kubeProxy: {extraConfig: {metricsBindAddress: "0.0.0.0:10249"}}}
            controlPlaneComponents:
              apiServer:
                flags: {audit-policy-file: /etc/audit/policy.yaml, audit-log-path: "-"}
                extraVolumes: [{name: audit, hostPath: /etc/audit, mountPath: /etc/audit, readOnly: true}]
              etcd:
                extraVolumes: [{name: extra, hostPath: /srv/etcd, mountPath: /srv/etcd, pathType: DirectoryOrCreate}]
            """;
    private static final String FEATURES = """
            features:
              alwaysPullImages: {enable: true}
              podSecurity: {enforce: baseline, warn: restricted}
              openidConnect: {enable: true, config: {issuerUrl: "https://login.example.com", clientId: kubernetes}}
              coreDNS: {replicas: 3}
              nodeLocalDNS: {deploy: false}
            """;
    private static final String[] FLAGS = {"AlwaysPullImages", "oidc-issuer-url", "admission-control-config-file"};

    @Override
    void run() {
        assertThat(onFirst("cat /proc/$(pgrep -x etcd)/{cmdline,mountinfo}"))
                .contains("/srv/etcd", "corrupt-check-time=240m");
        assertThat(hosts.onHost(
                        hosts.worker(1),
                        "stat -c %a /etc/shop/token; cat /etc/shop/token /etc/systemd/journald.conf.d/kubeone.conf"))
                .contains("600", "planted-token", "SystemMaxUse=1G");

        cluster.change(FEATURES);
        apply();
        assertThat(onFirst("pgrep -a kube-apiserver")).contains(FLAGS);
        assertThat(kubectl("-n kube-system get deployment coredns -o jsonpath={.status.readyReplicas}"))
                .isEqualTo("3");
        assertThat(kubectl("-n kube-system get daemonsets -o name")).doesNotContain("node-local");

        cluster.change(FILES.formatted(DROP_IN) + """
                features: {alwaysPullImages: null, podSecurity: null, openidConnect: null, coreDNS: null, nodeLocalDNS: null}
                kubeletConfig: {extraConfig: {cpuManagerPolicy: static}}
                controlPlaneComponents: {etcd: {quotaBackendBytes: 4294967296}, scheduler: {extraEnvs: [{name: GOGC, value: "150"}]}}
                """);
        assertThat(apply()).contains("CPU or memory manager changes");
        assertThat(onFirst("pgrep -a 'kube-apiserver|etcd'; cat /proc/$(pgrep -x kube-scheduler)/environ"))
                .doesNotContain(FLAGS)
                .contains("GOGC=150", "--quota-backend-bytes=4294967296");
        assertThat(kubectl("-n kube-system get daemonsets -o name")).contains("node-local");
        assertThat(hosts.onHost(hosts.worker(1), "test ! -e /etc/shop/token && cat /var/lib/kubelet/cpu_manager_state"))
                .contains("\"static\"");
    }
}
