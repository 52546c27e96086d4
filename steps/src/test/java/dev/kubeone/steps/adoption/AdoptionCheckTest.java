package dev.kubeone.steps.adoption;

import static dev.kubeone.steps.adoption.AdoptionCheck.ADOPTION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.adoption.AdoptionCheck.ApiServer;
import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.settings.Setting;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdoptionCheckTest {
    private static final String API_SERVER = """
            spec:
              containers:
              - command:
                - kube-apiserver
                - --advertise-address=192.0.2.11
                - --authorization-mode=Node,RBAC,Webhook
                - --client-ca-file=/etc/kubernetes/pki/ca.crt
                - --enable-admission-plugins=NodeRestriction
                - '--oidc-username-prefix=sso:'
                - --secure-port=6443
                image: mirror.example:5000/k8s/kube-apiserver:v1.34.4
                name: kube-apiserver
                volumeMounts:
                - {name: usr-share-ca-certificates, mountPath: /usr/share/ca-certificates}
                - {name: webhook, mountPath: /srv/webhook}
              volumes:
              - {name: webhook, hostPath: {path: /srv/webhook}}
            """;

    private ScratchHost host;

    @BeforeEach
    void host(@TempDir Path root) {
        host = new ScratchHost(root)
                .command("dockerd", "true")
                .input("KUBERNETES_SOURCES", "$ROOT/etc/apt/sources.list.d/kubernetes.list")
                .input("CONTAINERD_SOURCES", "$ROOT/etc/apt/sources.list.d/docker.list")
                .input("FAMILY_FILES", "")
                .node()
                .file("/etc/kubernetes/manifests/kube-apiserver.yaml", API_SERVER)
                .file("/var/lib/kubelet/config.yaml", "cgroupDriver: systemd\nclusterDomain: corp.local\n")
                .file(
                        "/var/lib/kubelet/kubeadm-flags.env",
                        "KUBELET_KUBEADM_ARGS=\"--max-pods=50 --pod-max-pids=-1\"\n");
    }

    @Test
    void reportsOnlyWhatKubeadmDoesNotSetByDefault() {
        var facts = host.observe(ADOPTION);

        assertThat(facts.inherited())
                .map(Setting::text)
                .containsExactly(
                        "--authorization-mode=Node,RBAC,Webhook",
                        "--oidc-username-prefix=sso:",
                        "the mount /srv/webhook",
                        "--max-pods=50");
        assertThat(facts.ofOtherTool()).isTrue();
        assertThat(facts.apiServer()).contains(new ApiServer("192.0.2.11", "6443", "mirror.example:5000/k8s"));
        assertThat(facts.domain()).contains("corp.local");
        assertThat(facts.selfSignedKubelet()).isTrue();
        assertThat(facts.kubeOne()).isFalse();
        assertThat(facts.cgroupfs()).isFalse();
        assertThat(facts.otherRuntime()).isEmpty();
    }

    @Test
    void filesAtKubeOnesPathsAreItsOwnOnlyOnItsHosts() {
        host.file("/etc/apt/sources.list.d/kubernetes.list", "deb x\n")
                .file("/etc/apt/sources.list.d/docker.list", "deb y\n")
                .file("/etc/sysctl.d/k8s.conf", "");
        assertThat(host.observe(ADOPTION).sources()).isEmpty();

        var facts = host.file("/etc/kubeone/proxy-env", "\n").observe(ADOPTION);

        assertThat(facts.kubeOne()).isTrue();
        assertThat(facts.files()).containsExactly("/etc/sysctl.d/k8s.conf");
        assertThat(facts.sources())
                .as("Docker, which is installed, keeps its repository")
                .containsExactly("/etc/apt/sources.list.d/kubernetes.list");
    }

    @Test
    void detectsOtherRuntimesAndCgroupDrivers() {
        var facts = host.file(
                        "/var/lib/kubelet/instance-config.yaml", "containerRuntimeEndpoint: unix:///srv/crio.sock\n")
                .file("/var/lib/kubelet/config.yaml", "cgroupDriver: cgroupfs\n")
                .observe(ADOPTION);

        assertThat(facts.otherRuntime()).contains("unix:///srv/crio.sock");
        assertThat(facts.cgroupfs()).isTrue();
    }

    @Test
    void afterTheAdoptionOnlyInheritedSettingsAreReported() {
        var facts = host.file("/var/lib/kubeone/cluster", "demo\n")
                .file("/var/lib/kubeone/inherited", "flag kube-apiserver oidc-username-prefix\nflag etcd gone\n")
                .file("/etc/kubernetes/kubelet.conf.d/05-kubeone-serving.conf", "serverTLSBootstrap: true\n")
                .observe(ADOPTION);

        assertThat(facts.inherited()).map(Setting::text).containsExactly("--oidc-username-prefix=sso:");
        assertThat(facts.ofOtherTool()).isFalse();
        assertThat(facts.selfSignedKubelet()).isFalse();
        assertThat(host.messages()).anyMatch(text -> text.contains("lacks: --oidc-username-prefix=sso:; to keep them"));
    }

    @Test
    void aNodeThatARunCreatedHasNoFacts() {
        var facts = host.file("/var/lib/kubeone/cluster", "demo\n").observe(ADOPTION);

        assertThat(facts.inherited()).isEmpty();
        assertThat(facts.selfSignedKubelet()).isFalse();
    }
}
