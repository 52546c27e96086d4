package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.render.Yaml;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes a kubeadm cluster with its owner's settings through an import and every later operation. */
@OnLabHosts.HighlyAvailable
@Tag(Tier.HOSTS)
class CustomizedClusterE2E {
    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";
    private static final int BLOCKED = 21;
    private static final String WEBHOOK_TOKEN = "planted-webhook-token";

    private static final String KUBEADM = """
            set -e
            mkdir -p /etc/kubernetes/audit /root/patches
            cat >/etc/kubernetes/audit/policy.yaml <<END
            apiVersion: audit.k8s.io/v1
            kind: Policy
            rules:
              - {level: Metadata, verbs: [create], resources: [{group: "", resources: [configmaps]}]}
            END
            (umask 077 && echo '%s,robot,1000' >/etc/kubernetes/audit/tokens.csv)
            echo 'spec: {containers: [{name: kube-scheduler, resources: {requests: {cpu: 120m}}}]}' >/root/patches/kube-scheduler.yaml
            cat >/root/kubeadm.yaml <<END
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: InitConfiguration
            patches: {directory: /root/patches}
            ---
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: ClusterConfiguration
            clusterName: shop
            kubernetesVersion: v%s
            controlPlaneEndpoint: %s:6443
            networking: {podSubnet: 10.244.0.0/16}
            apiServer:
              extraArgs:
                - {name: audit-policy-file, value: /etc/kubernetes/audit/policy.yaml}
                - {name: audit-log-path, value: /var/log/audit/kubernetes.log}
                - {name: token-auth-file, value: /etc/kubernetes/audit/tokens.csv}
                - {name: service-account-issuer, value: "https://kubernetes.default.svc.cluster.local"}
                - {name: service-account-issuer, value: "https://login.example.com"}
              extraVolumes:
                - {name: audit, hostPath: /etc/kubernetes/audit, mountPath: /etc/kubernetes/audit, readOnly: true, pathType: Directory}
                - {name: audit-log, hostPath: /var/log/audit, mountPath: /var/log/audit, pathType: DirectoryOrCreate}
            controllerManager:
              extraEnvs: [{name: GOGC, value: "150"}]
            etcd:
              local:
                extraArgs: [{name: listen-metrics-urls, value: "http://0.0.0.0:2381"}]
            ---
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            cpuManagerPolicy: static
            kubeReserved: {cpu: 100m}
            ---
            apiVersion: kubeproxy.config.k8s.io/v1alpha1
            kind: KubeProxyConfiguration
            metricsBindAddress: 0.0.0.0:10249
            END
            """;

    /** A zone with a plugin that kubeadm does not know, and a storage pod whose operator lifts its budget on a cordon. */
    private static final String OBJECTS = """
            set -e
            export KUBECONFIG=/etc/kubernetes/admin.conf
            { kubectl -n kube-system get configmap coredns -o jsonpath='{.data.Corefile}'; printf 'example.org:53 {\\n    whoami\\n}\\n'; } >/root/Corefile
            kubectl -n kube-system create configmap coredns --from-file=/root/Corefile --dry-run=client -o yaml | kubectl replace -f -
            owner=$(kubectl create configmap storage -o jsonpath='{.metadata.uid}')
            kubectl create -f - <<END
            apiVersion: v1
            kind: Pod
            metadata:
              name: storage
              labels: {app: storage}
              ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: storage, uid: $owner, controller: true}]
            spec:
              nodeName: %1$s
              terminationGracePeriodSeconds: 1
              containers: [{name: storage, image: "docker.io/library/busybox:1.35", command: [sleep, "1d"]}]
            END
            kubectl create poddisruptionbudget storage --selector app=storage --min-available 1
            systemd-run --unit storage-operator --setenv KUBECONFIG=$KUBECONFIG bash -c \\
              'until kubectl get node %1$s | grep -q SchedulingDisabled && kubectl delete poddisruptionbudget storage; do sleep 5; done'
            """;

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

    private LabCluster cluster;
    private LabHosts hosts;
    private Path manifest;

    @Test
    void itsSettingsSurviveAnAdoptionAnUpgradeNewControlPlanesAndARestore() throws IOException {
        try (var lab = new LabCluster(3, 1, Map.of())) {
            cluster = lab;
            hosts = lab.hosts();
            var first = hosts.controlPlane(1);
            var addresses = new ChangingCluster(lab, "shop", hosts.manifest("shop"), "");
            hosts.onHost(first, KUBEADM.formatted(WEBHOOK_TOKEN, FROM, addresses.address(0)));
            new PlainCluster(hosts, 1).run("install", FROM);
            hosts.onHost(first, OBJECTS.formatted(hosts.worker(1)));
            var pattern = addresses.address(0).replaceFirst("\\d+$", "");
            var before = new Before(controlPlane(first, pattern), kubelet(first), pattern);

            importManifest(addresses.address(1));
            run("apply", "--adopt", "-y", "--accept-new-host-keys");
            assertAManifestWithoutTheSettingsIsRefused();
            converge();
            assertKept(before, List.of(first));

            edit(text -> text.replace("kubernetes: " + FROM, "kubernetes: " + TO));
            assertThat(converge()).contains("keeps them unchanged: whoami", "waits for its controller to release it");
            assertKept(before, List.of(first));

            edit(text ->
                    text.replace("staticWorkers:", newHost(2, addresses) + newHost(3, addresses) + "staticWorkers:"));
            converge();
            var all = List.of(first, hosts.controlPlane(2), hosts.controlPlane(3));
            assertKept(before, all);

            run("backup", "create");
            run("restore", "latest", "-y");
            assertThat(run("apply", "-y")).contains("Nothing to do");
            assertKept(before, all);
            assertThat(cluster.history("shop") + cluster.workerOutput()).doesNotContain(WEBHOOK_TOKEN);
        }
    }

    private record Before(List<String> controlPlane, Map<String, String> kubelet, String addresses) {}

    private void importManifest(String address) throws IOException {
        var key = hosts.manifest("shop").replaceFirst("(?s).*?sshPrivateKeyFile: (\\S+).*", "$1");
        var files = cluster.folder().resolve("files").toString();
        var imported = cluster.client(
                        "config",
                        "import",
                        "--host",
                        address,
                        "--ssh-user",
                        "op",
                        "--ssh-key",
                        key,
                        "--files",
                        files,
                        "--accept-new-host-keys")
                .mustSucceed();
        System.out.println(imported.output());
        assertThat(imported.output()).doesNotContain("warning:", WEBHOOK_TOKEN);
        hosts.onHost(hosts.controlPlane(1), "test ! -e /var/lib/kubeone");
        manifest = cluster.write(
                "shop", imported.output().substring(imported.output().indexOf("apiVersion: kubeone")));
    }

    /** The remedy that the blocker names restores what was cut. */
    private void assertAManifestWithoutTheSettingsIsRefused() throws IOException {
        var bare = cluster.write(
                "bare",
                Files.readString(manifest)
                        .replaceAll("(?m)^(kubeletConfig|controlPlaneComponents|files):\\n([ -].*\\n)+", ""));
        var refused = cluster.client("apply", "-y", "-m", bare.toString());
        System.out.println(refused.output());
        assertThat(refused.code()).as(refused.output()).isEqualTo(BLOCKED);
        assertThat(refused.output())
                .contains(
                        "--audit-policy-file",
                        "--listen-metrics-urls",
                        "cpuManagerPolicy",
                        "the pod's resources",
                        "config import");

        var completed = cluster.client("config", "import", "-m", bare.toString())
                .mustSucceed()
                .output();
        var plan = cluster.client(
                "plan",
                "-m",
                cluster.write("bare", completed.substring(completed.indexOf("apiVersion: kubeone")))
                        .toString());
        assertThat(plan.mustSucceed().output()).doesNotContain("the manifest lacks");
    }

    private String newHost(int number, ChangingCluster addresses) {
        var key = hosts.manifest("shop").replaceFirst("(?s).*?sshPrivateKeyFile: (\\S+).*", "$1");
        return "  - {publicAddress: %s, hostname: %s, sshUsername: op, sshPrivateKeyFile: %s}\n"
                .formatted(addresses.address(number), hosts.controlPlane(number), key);
    }

    private void edit(UnaryOperator<String> change) throws IOException {
        var text = Files.readString(manifest);
        assertThat(change.apply(text)).isNotEqualTo(text);
        Files.writeString(manifest, change.apply(text));
    }

    private String converge() {
        var output = run("apply", "-y", "--accept-new-host-keys");
        assertThat(run("apply", "-y")).contains("Nothing to do");
        return output;
    }

    private String run(String... command) {
        try (var client = cluster.startClient(Stream.concat(Stream.of(command), Stream.of("-m", manifest.toString()))
                .toList())) {
            var ended = client.await(Duration.ofMinutes(20)).mustSucceed();
            System.out.println(String.join(" ", command) + ": " + ended.took().toSeconds() + " s");
            return ended.output();
        }
    }

    private void assertKept(Before before, List<String> controlPlanes) {
        for (var host : controlPlanes) {
            assertThat(controlPlane(host, before.addresses()))
                    .as(host)
                    .containsAll(before.controlPlane())
                    .containsSubsequence(before.controlPlane().stream()
                            .filter(line -> line.contains("--service-account-issuer"))
                            .toList());
            var name = "audited-" + System.nanoTime();
            hosts.onHost(
                    host,
                    ChangingCluster.KUBECTL
                            + "--server https://127.0.0.1:6443 --tls-server-name kubernetes create configmap " + name);
            assertThat(hosts.soon(host, "grep -q " + name + " /var/log/audit/kubernetes.log"))
                    .as("the audit log on " + host)
                    .isTrue();
        }
        Stream.concat(controlPlanes.stream(), Stream.of(hosts.worker(1)))
                .forEach(node ->
                        assertThat(kubelet(node)).as("the kubelet on " + node).containsAllEntriesOf(before.kubelet()));
        assertThat(kubectl("-n kube-system get configmap coredns kube-proxy -o yaml"))
                .contains("whoami", "metricsBindAddress: 0.0.0.0:10249");
    }

    private List<String> controlPlane(String host, String addresses) {
        return hosts.onHost(host, CONTROL_PLANE.formatted(addresses)).lines().toList();
    }

    /** Returns the fields that the kubelet reports, without those that runs set. /var/run is a link to /run. */
    private Map<String, String> kubelet(String node) {
        var fields = new TreeMap<String, String>();
        Yaml.read(kubectl("get --raw /api/v1/nodes/" + node + "/proxy/configz"))
                .path("kubeletconfig")
                .properties()
                .forEach(field ->
                        fields.put(field.getKey(), field.getValue().toString().replace("/var/run/", "/run/")));
        fields.keySet()
                .removeAll(List.of("tlsCertFile", "tlsPrivateKeyFile", "containerLogMaxSize", "registerWithTaints"));
        assertThat(fields).containsEntry("cpuManagerPolicy", "\"static\"");
        return fields;
    }

    private String kubectl(String arguments) {
        return hosts.onHost(hosts.controlPlane(1), ChangingCluster.KUBECTL + arguments);
    }
}
