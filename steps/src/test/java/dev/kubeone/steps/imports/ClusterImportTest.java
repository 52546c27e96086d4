package dev.kubeone.steps.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.imports.Imported;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.pki.ApproveServingCertificate;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.steps.settings.SettingsReport;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClusterImportTest {
    private static final String NODES = """
            - [cp-1, {"node-role.kubernetes.io/control-plane":""}, [{"type":"InternalIP","address":"192.0.2.11"}], [], ""]
            - [big, {"disk":"ssd","kubernetes.io/os":"linux"}, [{"type":"InternalIP","address":"192.0.2.31"}],
               [[{"key":"only","value":"db","effect":"NoSchedule"},{"key":"node.kubernetes.io/unschedulable","effect":"NoSchedule"}]], ""]
            - [down, {}, [{"type":"InternalIP","address":"192.0.2.32"}], [], ""]
            - [machine, {}, [{"type":"InternalIP","address":"192.0.2.33"}], [], "kube-system/pool-1"]
            """;

    private static final String API_SERVER = """
            spec:
              containers:
                - name: kube-apiserver
                  command:
                    - --advertise-address=192.0.2.11
                    - --bind-address=192.0.2.11
                    - --feature-gates=A=true,B=false
                    - --service-node-port-range=20000-22767
                    - --authorization-config=/auth/config.yaml
                    - --oidc-ca-file=/etc/ssl/certs/login.pem
                    - --kubelet-certificate-authority=/etc/ssl/certs/ca-certificates.crt
                    - --encryption-provider-config=/keys/config.yaml
                  env: [{name: VAULT_TOKEN, value: planted}]
                  volumeMounts: [{name: auth, mountPath: /auth}, {name: keys, mountPath: /keys}]
                - {name: kms}
              volumes: [{name: auth, hostPath: {path: /srv/auth}}, {name: keys, hostPath: {path: /srv/keys}}]
            """;

    private static final Map<String, String> FILES = Map.of(
            "/srv/auth/config.yaml", "kind: AuthorizationConfiguration\nkubeConfigFile: /auth/webhook.conf\n",
            "/srv/auth/webhook.conf", "kind: Config\nusers: [{user: {token: planted}}]\n",
            "/etc/ssl/certs/login.pem", "-----BEGIN CERTIFICATE-----\n",
            "/etc/ssl/certs/ca-certificates.crt", "-----BEGIN CERTIFICATE-----\n",
            "/srv/keys/config.yaml", "kind: EncryptionConfiguration\n");

    private final Map<String, String> cluster = new HashMap<>(
            Map.of(
                    "kube-apiserver",
                    API_SERVER,
                    "nodes",
                    NODES,
                    "node",
                    "cp-1",
                    "apiServers",
                    "cp-1 192.0.2.11:6443",
                    "kubelet-extra",
                    "\"--pod-max-pids 500 --node-ip=192.0.2.11 --provider-id=planted\"",
                    "KubeProxyConfiguration",
                    "mode: ipvs",
                    "ClusterConfiguration",
                    "{kubernetesVersion: v1.30.3, controlPlaneEndpoint: 'api.example.com:8443', etcd: {local: {peerCertSANs: [a]}}}",
                    "KubeletConfiguration",
                    "{serializeImagePulls: false, maxPods: 110, podPidsLimit: 500}",
                    "configz/cp-1",
                    "kubeletconfig: {serializeImagePulls: false, maxPods: 110, podPidsLimit: 500, providerID: a, oomScoreAdj: -999}",
                    "configz/big",
                    "kubeletconfig: {serializeImagePulls: false, maxPods: 250, podPidsLimit: 500, providerID: b, oomScoreAdj: -999}"));

    private final Imported imported = ClusterImport.of(
            new ImportRequest(Example.manifest(), false, "files", ""),
            Example.manifest().leader(),
            report(cluster),
            paths -> report(paths.stream()
                    .filter(FILES::containsKey)
                    .flatMap(path ->
                            Stream.of(Map.entry("file" + path, FILES.get(path)), Map.entry("mode" + path, "600")))
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue))));

    private static SettingsReport report(Map<String, String> files) {
        return new SettingsReport(files.entrySet().stream()
                .map(file -> file.getKey() + " "
                        + Base64.getEncoder().encodeToString(file.getValue().getBytes(UTF_8)))
                .toList());
    }

    private Map<String, String> additions() {
        return imported.additions().stream()
                .collect(Collectors.toMap(
                        addition ->
                                addition.path().stream().map(String::valueOf).collect(Collectors.joining(".")),
                        addition -> Yaml.read(addition.yaml())
                                .path("value")
                                .toString()
                                .replace("\"", "")));
    }

    @AfterEach
    void anAdoptionAcceptsTheManifest() {
        RoundTrip.assertAdoptable(report(cluster));
    }

    @Test
    void aControlPlaneKeepsItsAdvertisedAddressIfItsKubeletHasAnother() {
        var first = NODES.lines().findFirst().orElseThrow().replace("192.0.2.", "198.51.100.");
        cluster.put("nodes", first + "\n" + first.replace("cp-1", "cp-2").replace(".11", ".12"));
        cluster.put("apiServers", "cp-1 192.0.2.11:6443\ncp-2 192.0.2.12:6443");

        var view = RoundTrip.assertAdoptable(report(cluster));

        assertThat(view.manifest().hosts())
                .map(host -> host.publicAddress() + " " + host.privateAddress())
                .containsExactly("192.0.2.11 192.0.2.11", "192.0.2.12 192.0.2.12");
        assertThat(new ApproveServingCertificate()
                        .planned(view, view.hosts().get(1), "requested")
                        .orElseThrow()
                        .inputs()
                        .get("RESERVED"))
                .as("the node may name its own addresses, but not these")
                .contains("192.0.2.11", "api.example.com");
    }

    @Test
    void flagsThatHaveAFieldGoThere() {
        assertThat(additions())
                .containsEntry("apiEndpoint.port", "8443")
                .containsEntry("clusterNetwork.nodePortRange", "20000-22767")
                .containsEntry("controlPlaneComponents.apiServer.featureGates.B", "false")
                .containsEntry("features.encryptionProviders.enable", "true")
                .containsEntry(
                        "controlPlaneComponents.apiServer.extraVolumes",
                        "[{name:auth,hostPath:/srv/auth,mountPath:/auth}]");
    }

    @Test
    void aKubeletSettingIsTheClustersOrAHosts() {
        assertThat(additions())
                .containsEntry("kubeletConfig.extraConfig.serializeImagePulls", "false")
                .containsEntry(
                        "staticWorkers.hosts",
                        "[{publicAddress:192.0.2.31,privateAddress:192.0.2.31,hostname:big,kubelet:{maxPods:250}},"
                                + "{publicAddress:192.0.2.32,privateAddress:192.0.2.32,hostname:down}]");
        assertThat(additions().toString()).doesNotContain("providerID", "oomScoreAdj");
    }

    @Test
    void aKubeletFlagOfAllNodesBecomesAField() {
        var report = report(Map.of(
                "nodes", NODES,
                "kubelet-extra", "--max-pods=250",
                "configz/cp-1", "kubeletconfig: {maxPods: 250}",
                "configz/big", "kubeletconfig: {maxPods: 250}"));

        assertThat(ImportedKubelets.read(report, List.of("cp-1", "big"), new Additions())
                        .common())
                .map(setting -> setting.name() + "=" + setting.value())
                .containsExactly("maxPods=250");
    }

    @Test
    void kubeProxyIsNotInstalledIfOnlyItsConfigMapRemains() {
        assertThat(additions())
                .containsEntry("clusterNetwork.kubeProxy.skipInstallation", "true")
                .doesNotContainKey("clusterNetwork.kubeProxy.ipvs");
    }

    @Test
    void listsOnlyTheLabelsAndTaintsThatKubernetesDoesNotSet() {
        assertThat(imported.notes()).anyMatch(note -> note.contains(": label disk=ssd, taint only=db:NoSchedule; "));
    }

    @Test
    void followsTheFilesThatFlagsNameAndTreatsUnknownOnesAsSecrets() {
        assertThat(imported.files())
                .containsOnlyKeys(
                        "files/etc/ssl/certs/login.pem", "files/srv/auth/config.yaml", "files/srv/auth/webhook.conf");
        assertThat(additions().get("files"))
                .contains("source:files/srv/auth/config.yaml", "secret:beside:files/srv/auth/webhook.conf");
    }

    @Test
    void listsWhatItCannotExpressWithoutSecrets() {
        assertThat(imported.notes())
                .map(note -> note.replaceFirst(" (is not imported|did not report).*", ""))
                .containsExactlyInAnyOrder(
                        "kubeadm: etcd.local.peerCertSANs",
                        "the kubelet on down",
                        "the kubelet flag --provider-id in KUBELET_EXTRA_ARGS on cp-1",
                        "metadata of the node big",
                        "kube-apiserver: --bind-address=192.0.2.11",
                        "kube-apiserver: the variable VAULT_TOKEN",
                        "kube-apiserver: the container kms");
        assertThat(imported.notes().toString() + additions()).doesNotContain("planted");
    }
}
