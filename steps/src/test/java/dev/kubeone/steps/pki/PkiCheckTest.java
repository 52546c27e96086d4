package dev.kubeone.steps.pki;

import static dev.kubeone.steps.pki.PkiCheck.PKI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.testing.Tools;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PkiCheckTest {
    private ScratchHost host;
    private Path root;

    @BeforeEach
    void host(@TempDir Path root) {
        this.root = root;
        host = new ScratchHost(root);
    }

    @Test
    void aKeyThatAStaticPodNeedsIsMissing() {
        host.node()
                .file("/etc/kubernetes/pki/ca.crt", "")
                .file(
                        "/etc/kubernetes/manifests/kube-controller-manager.yaml",
                        "- --root-ca-file=$ROOT/etc/kubernetes/pki/ca.crt\n- --cluster-signing-key-file=$ROOT/etc/kubernetes/pki/ca.key\n");

        assertThat(host.observe(PKI).missingKeys())
                .containsExactly(new PkiCheck.MissingKey("/etc/kubernetes/pki/ca.key", "kube-controller-manager"));
        assertThat(host.messages()).anyMatch(text -> text.startsWith("AuthorityKeys: /etc/kubernetes/pki/ca.key"));
    }

    @Test
    void tokensAreComparedWithTheApiServersKey() throws Exception {
        Tools.assume("openssl");
        var key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPublic()
                .getEncoded();
        var id = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(MessageDigest.getInstance("SHA-256").digest(key));
        host.node()
                .file(
                        "/etc/kubernetes/pki/sa.pub",
                        "-----BEGIN PUBLIC KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                                + "\n-----END PUBLIC KEY-----\n")
                .file(
                        "/etc/kubernetes/manifests/kube-apiserver.yaml",
                        "    - --service-account-key-file=$ROOT/etc/kubernetes/pki/sa.pub\n");

        assertThat(withToken(id).replacedTokenKey()).isEmpty();
        assertThat(withToken("another").replacedTokenKey()).contains("/etc/kubernetes/pki/sa.pub");
        assertThat(host.messages()).anyMatch(text -> text.contains("tokens") && text.contains("sa.pub"));
    }

    @Test
    void aPrivateKeyCanVerifyTokens() throws Exception {
        var pki = controlPlane().certificate("sa", "/CN=sa", "", 1);
        host.file(
                "/etc/kubernetes/manifests/kube-apiserver.yaml",
                "    - --service-account-key-file=$ROOT/etc/kubernetes/pki/sa.key\n");
        var key = Pem.certificates(pki.text("sa.crt")).get(0).getPublicKey().getEncoded();

        assertThat(withToken(Base64.getUrlEncoder()
                                .withoutPadding()
                                .encodeToString(Sha256.create().digest(key)))
                        .replacedTokenKey())
                .isEmpty();
        assertThat(withToken("another").replacedTokenKey()).isPresent();
    }

    @Test
    void theFirstCertificateToExpireCountsAlsoInAKubeconfig() throws Exception {
        var pki = controlPlane().certificate("admin", "/CN=admin", "ca", 20);
        host.file("/etc/kubernetes/admin.conf", embedding(pki.text("admin.pem")));

        var components = host.observeAll(PKI.invocation()).components();

        assertThat(components.certificatesLifeSeconds())
                .isEqualTo(Duration.ofDays(20).toSeconds());
        assertThat(components.certificatesHoldSeconds())
                .isBetween(Duration.ofDays(19).toSeconds(), Duration.ofDays(20).toSeconds());
        assertThat(components.apiServerNames()).containsExactly("*.example.com", "192.0.2.11", "2001:db8:0:0:0:0:0:1");
        var output = host.output(host.relocated(HostObserver.script(Stream.of(PKI.invocation()))));
        for (var key : List.of("admin.key", "ca.key", ScratchPki.KUBELET + ".key")) {
            assertThat(output).doesNotContain(pki.text(key).lines().toList().get(2));
        }
    }

    @Test
    void aCertificateOfAnotherCaWithTheSameNameIsUntrusted() throws Exception {
        var pki = controlPlane()
                .certificate("middle", "/CN=middle", "ca", 99)
                .certificate("apiserver-kubelet-client", "/CN=client", "middle", 99);
        Files.writeString(pki.path("apiserver-kubelet-client.crt"), pki.text("middle.crt"), StandardOpenOption.APPEND);
        assertThat(host.observe(PKI).untrusted()).isEmpty();

        pki.certificate("other", "/CN=kubernetes", "", 99).certificate("apiserver", "/CN=kube-apiserver", "other", 99);
        assertThat(host.observe(PKI).untrusted()).containsExactly("/etc/kubernetes/pki/apiserver.crt");

        pki.certificate("ca", "/CN=kubernetes", "", 99);
        assertThat(host.observe(PKI).untrusted())
                .as("the CA itself was replaced")
                .isEmpty();
    }

    @Test
    void theKubeletsCertificatesAreChecked() throws Exception {
        var serving = ScratchPki.KUBELET.replace("client", "server");
        var pki = controlPlane()
                .certificate(serving, "/CN=system:node:cp-1", "ca", 37)
                .certificate("admin", "/CN=kubernetes-admin", "ca", 99);
        host.file("/var/lib/kubelet/config.yaml", "serverTLSBootstrap: true\n")
                .file(
                        "/etc/kubernetes/kubelet.conf",
                        "    client-certificate: $ROOT/var/lib/kubelet/pki/kubelet-client-current.pem\n");
        assertThat(host.observeAll(PKI.invocation()).cluster())
                .extracting(ClusterState::expired, ClusterState::awaitsCertificate)
                .containsOnly(false);

        pki.certificate(serving, "/CN=system:node:cp-1", "ca", 35);
        assertThat(host.observeAll(PKI.invocation()).cluster())
                .extracting(ClusterState::expired, ClusterState::awaitsCertificate)
                .containsExactly(false, true);

        host.command("date", "echo $(($(command date +%s) + 400 * 86400))000000000");
        assertThat(host.observeAll(PKI.invocation()).cluster())
                .extracting(ClusterState::expired, ClusterState::awaitsCertificate)
                .containsOnly(true);

        assertThat(host.file("/etc/kubernetes/kubelet.conf", embedding(pki.text("admin.crt")))
                        .observe(PKI)
                        .kubeletUser())
                .contains("kubernetes-admin");
        var own = host.file("/etc/kubernetes/kubelet.conf", embedding(pki.text(ScratchPki.KUBELET + ".crt")))
                .observe(PKI);
        assertThat(own.kubeletUser()).isEmpty();
        assertThat(own.embeddedKubeletCertificate()).isTrue();
    }

    @Test
    void aDamagedCertificateMakesTheCheckUnknown() throws Exception {
        controlPlane();
        host.file(
                "/etc/kubernetes/pki/etcd/peer.crt", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");

        assertThat(host.observeAll(PKI.invocation()).checks())
                .contains(CheckFact.of(
                        "pki.incomplete",
                        "certificates",
                        "/etc/kubernetes/pki/etcd/peer.crt does not contain a valid certificate"));
    }

    private ScratchPki controlPlane() throws Exception {
        host.node().file("/etc/kubernetes/manifests/kube-apiserver.yaml", "");
        return new ScratchPki(root)
                .certificate("ca", "/CN=kubernetes", "", 3650)
                .certificate(
                        "apiserver",
                        "/CN=kube-apiserver",
                        "ca",
                        365,
                        "-addext",
                        "subjectAltName=DNS:*.example.com,IP:192.0.2.11,IP:2001:db8::1")
                .certificate(ScratchPki.KUBELET, "/O=system:nodes/CN=system:node:cp-1", "ca", 365);
    }

    private static String embedding(String pem) {
        return "    client-certificate-data: "
                + Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8)) + "\n";
    }

    private PkiCheck.Facts withToken(String keyId) {
        var header = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(("{\"kid\":\"" + keyId + "\"}").getBytes(StandardCharsets.UTF_8));
        return host.file("/var/lib/kubelet/pods/1/volumes/kubernetes.io~projected/api/token", header + ".e30.c2ln")
                .observe(PKI);
    }
}
