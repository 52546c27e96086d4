package dev.kubeone.steps.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.pki.ScratchPki;
import dev.kubeone.steps.scripts.Script;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code host.sh} on a directory. */
class NodeFilesTest {
    @TempDir
    private Path root;

    private ScratchHost host;

    @BeforeEach
    void host() {
        host = new ScratchHost(root)
                .node()
                .input("FILES", "")
                .command("uname", "echo CP-1 6.1.0 aarch64")
                .command(
                        "systemctl",
                        "printf 'Id=containerd.service\\nActiveState=active\\nUnitFileState=masked\\n\\nUnitFileState=static\\nActiveState=failed\\nId=kubelet.service\\n'");
    }

    private HostFacts observe() {
        var facts = host.observeAll(HostObserver.BASE);
        assertThat(facts.checks()).isEmpty();
        return facts;
    }

    @Test
    void aStaticPodHasItsVersionAndTheFlagsThatAManifestSets() {
        host.file("/var/lib/kubeone/program-flags", "kube-apiserver earlier\nkube-scheduler other\n")
                .file("/etc/kubernetes/manifests/kube-apiserver.yaml", """
metadata:
  annotations:
    kubeone.io/settings: abc
spec:
  containers:
  - command:
    - --audit-log-path=/var/log/a=b.log
    - '--earlier=it''s: é'
    - --other=unrelated
    - --profiling=true
    - --profiling=false
    image: "registry.example:5000/kube-apiserver:v1.34.4@sha256:00"
  - image: sidecar:2
""");

        var components = observe().components();

        assertThat(components.version("kube-apiserver")).isEqualTo("1.34.4");
        assertThat(components.apiServerFlags())
                .isEqualTo(Map.of(
                        "audit-log-path",
                        "/var/log/a=b.log",
                        "earlier",
                        "it's: é",
                        "profiling",
                        "true, then false",
                        "kubeone.io/settings",
                        "abc"));
    }

    @Test
    void aProxyThatKubeadmCopiedIsASetting() {
        host.file(
                "/etc/kubernetes/manifests/kube-apiserver.yaml",
                "    env:\n    - name: https_proxy\n      value: marker\n");

        assertThat(observe().components().apiServerFlags()).isEqualTo(Map.of("kubeone.io/settings", "proxy.copied"));
        host.file("/var/lib/kubeone/inherited", "env kube-apiserver https_proxy\n");
        assertThat(observe().components().apiServerFlags()).isEmpty();
    }

    @Test
    void theHostComparesTheSecretInAFileAndReportsNoDigestOfIt() {
        var template = "authorization = \"@@REGISTRY_AUTH_0@@\"\n";
        host.input("FILES", "$ROOT/hosts.toml")
                .input("REGISTRY_AUTH_0", "old & $new")
                .input("TEMPLATE", template);
        host.commands(host.relocated(Script.file("scripts/prelude.sh").withoutPrelude()) + "\nwrite_file " + root
                + "/hosts.toml 0600 \"$TEMPLATE\"");

        assertThat(observe().files()).containsEntry("/hosts.toml", Sha256.hex(template));
        host.input("REGISTRY_AUTH_0", "old");
        assertThat(observe().files()).containsEntry("/hosts.toml", "other-secret");
    }

    @Test
    void unitsAndTheMachineAreRead() {
        var facts = observe();

        assertThat(facts.software().activeUnits()).containsExactly("containerd");
        assertThat(facts.software().enabledUnits()).containsExactly("kubelet");
        assertThat(List.of(
                        facts.machine().hostname(),
                        facts.machine().kernel(),
                        facts.machine().architecture()))
                .containsExactly("CP-1", "6.1.0", "arm64");
        assertThat(facts.cluster().server()).isEqualTo("https://192.0.2.10:6443");
    }

    @Test
    void theNodesNameIsThatOfItsCertificate() throws Exception {
        new ScratchPki(root).certificate(ScratchPki.KUBELET, "/O=system:nodes/CN=system:node:cp-1", "", 1);
        assertThat(observe().cluster().nodeName()).isEqualTo("cp-1");
        assertThat(observe().cluster().registersAs()).isEmpty();

        host.file(
                "/var/lib/kubelet/kubeadm-flags.env",
                "KUBELET_KUBEADM_ARGS=\"--cloud-provider=external --hostname-override=Other\"\n");
        assertThat(observe().cluster().registersAs()).isEqualTo("other");
        assertThat(observe().cluster().cloudProvider()).isEqualTo("external");
    }

    /** Backups store the digest. */
    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", ""})
    void theCasDigestCoversItsBlocksExactly(String end) {
        var block = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----";
        host.file("/etc/kubernetes/pki/ca.crt", "# old\n" + block + "\n# new\n" + block + end);

        assertThat(observe().cluster().caHash()).isEqualTo(Sha256.hex(block + "\n" + block + end));
    }

    @Test
    void filesAreComparedWithTheRecord() {
        var record = "/var/lib/kubeone/record";
        var config = "/var/lib/kubelet/config.yaml";
        var flags = "/var/lib/kubelet/kubeadm-flags.env";
        host.file(record + "/version", "1.34.4\n")
                .file(record + "/modes", "1 $ROOT" + config + "\n")
                .file(record + "/files" + root + config, "a: 1\n")
                .file(config, "a: 2\n")
                .file(record + "/files" + root + flags, "a\0b")
                .file(flags, "a\0b")
                .file(record + "/files" + root + "/etc/kubernetes/manifests/etcd.yaml", "")
                .file("/etc/kubernetes/manifests/kube-scheduler.yaml", "");

        assertThat(observe().record().drifts())
                .map(drift -> drift.kind() + " " + drift.path())
                .containsExactly(
                        "missing /etc/kubernetes/manifests/etcd.yaml",
                        "changed " + config,
                        "extra /etc/kubernetes/manifests/kube-scheduler.yaml",
                        "mode " + config);
    }
}
