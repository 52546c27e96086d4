package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.ChangingCluster;
import dev.kubeone.lab.LabCluster;
import dev.kubeone.steps.render.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings that the owner of a kubeadm cluster has made, as its processes use them. */
record OwnersSettings(LabCluster lab, ChangingCluster cluster) {
    /** Prints what the processes run with, apart from what names the host or the version. */
    private static final String CONTROL_PLANE = """
            set -e
            for name in kube-apiserver kube-controller kube-scheduler etcd; do
              pid=$(pgrep -o -x $name)
              tr '\\0' '\\n' </proc/$pid/cmdline | grep '^--' | grep -vE '%s|^--(name|initial-cluster|experimental-.*)=' | sed "s/^/$name /"
              tr '\\0' '\\n' </proc/$pid/environ | sed -n "s/^GOGC=/$name GOGC=/p"
              awk -v name=$name '$5 ~ /audit|kubernetes/ {print name, "mounts", $5, substr($6, 1, 2)}' /proc/$pid/mountinfo
            done
            grep -h 'cpu: ' /etc/kubernetes/manifests/kube-scheduler.yaml
            stat -c '%%a %%n' /etc/kubernetes/audit/*
            sha256sum /etc/kubernetes/audit/*
            """;

    void save() {
        var first = cluster.controlPlanes.get(0);
        LabCluster.write(lab.folder().resolve("control-plane.txt"), controlPlane(first));
        LabCluster.write(lab.folder().resolve("kubelet.txt"), kubelet(first));
    }

    void assertKept() throws IOException {
        var flags = Files.readAllLines(lab.folder().resolve("control-plane.txt"));
        for (var host : cluster.controlPlanes) {
            assertThat(controlPlane(host).lines())
                    .as(host)
                    .containsAll(flags)
                    .containsSubsequence(flags.stream()
                            .filter(line -> line.contains("--service-account-issuer"))
                            .toList());
            var name = "audited-" + System.nanoTime();
            lab.hosts()
                    .onHost(
                            host,
                            ChangingCluster.KUBECTL
                                    + "--server https://127.0.0.1:6443 --tls-server-name kubernetes create configmap "
                                    + name);
            assertThat(lab.hosts().soon(host, "grep -q " + name + " /var/log/audit/kubernetes.log"))
                    .as("the audit log on " + host)
                    .isTrue();
        }
        var fields = Files.readAllLines(lab.folder().resolve("kubelet.txt"));
        Stream.concat(cluster.controlPlanes.stream(), cluster.workers.stream())
                .forEach(node -> assertThat(kubelet(node).lines())
                        .as("the kubelet on " + node)
                        .containsAll(fields)
                        .contains("cpuManagerPolicy: \"static\""));
        assertThat(cluster.kubectl("-n kube-system get configmap coredns kube-proxy -o yaml"))
                .contains("whoami", "metricsBindAddress: 0.0.0.0:10249");
    }

    private String controlPlane(String host) {
        return lab.hosts()
                .onHost(host, CONTROL_PLANE.formatted(cluster.address(0).replaceFirst("\\d+$", "")));
    }

    /** Returns the fields that the kubelet reports, without those that runs set. /var/run is a link to /run. */
    private String kubelet(String node) {
        return Yaml.read(cluster.kubectl("get --raw /api/v1/nodes/" + node + "/proxy/configz"))
                .path("kubeletconfig")
                .properties()
                .stream()
                .filter(field ->
                        !field.getKey().matches("tlsCertFile|tlsPrivateKeyFile|containerLogMaxSize|registerWithTaints"))
                .map(field ->
                        field.getKey() + ": " + field.getValue().toString().replace("/var/run/", "/run/") + "\n")
                .collect(Collectors.joining());
    }
}
