package dev.kubeone.steps.pki;

import static dev.kubeone.steps.pki.PkiCheck.PKI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.testing.Tools;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.util.Base64;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PkiCheckTest {
    private ScratchHost host;

    @BeforeEach
    void host(@TempDir Path root) {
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

    private PkiCheck.Facts withToken(String keyId) {
        var header = Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(("{\"kid\":\"" + keyId + "\"}").getBytes(StandardCharsets.UTF_8));
        return host.file("/var/lib/kubelet/pods/1/volumes/kubernetes.io~projected/api/token", header + ".e30.c2ln")
                .observe(PKI);
    }
}
