package dev.kubeone.steps.pki;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.scripts.ScriptFiles;
import dev.kubeone.testing.Tools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which control plane certificates are reported as not signed by the cluster CA. */
class OtherAuthoritiesTest {
    /** Defines the shell functions {@code authority FILE NAME} and {@code signed FILE AUTHORITY [DAYS]}. */
    private static final String MADE = """
            set -euo pipefail
            key=(-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes)
            authority() { openssl req -x509 "${key[@]}" -keyout "$1.key" -out "$1.crt" -subj "/CN=$2" 2>/dev/null; }
            signed() {
              openssl req "${key[@]}" -keyout "$1.key" -out request -subj /CN=any 2>/dev/null
              openssl x509 -req -in request -CA "$2.crt" -CAkey "$2.key" -set_serial 7 -days "${3:-5}" -out "$1.crt" 2>/dev/null
            }
            """;

    @TempDir
    private Path pki;

    @BeforeEach
    void controlPlane() throws Exception {
        Tools.assume("openssl");
        bash("""
                mkdir etcd trusted
                authority ca kubernetes
                authority etcd/ca etcd-ca
                authority front-proxy-ca front-proxy-ca
                authority corporate Corporate
                cp corporate.crt "trusted/$(openssl x509 -noout -hash -in corporate.crt).0"
                for name in apiserver apiserver-kubelet-client; do signed $name ca; done
                for name in apiserver-etcd-client etcd/server etcd/peer etcd/healthcheck-client; do signed $name etcd/ca; done
                signed front-proxy-client front-proxy-ca
                """);
    }

    @Test
    void ignoresOwnAndExpiredCertificates() throws Exception {
        assertThat(told("")).isEmpty();
        assertThat(told("signed apiserver ca -1; signed etcd/peer etcd/ca -1")).isEmpty();
    }

    @Test
    void reportsCertificateSignedByOtherCa() throws Exception {
        assertThat(told("signed apiserver corporate"))
                .as("although the host trusts that authority")
                .isEqualTo(pki + "/apiserver.crt\n");
        assertThat(told("authority again etcd-ca; signed etcd/peer again; signed front-proxy-client corporate"))
                .as("although it has the same name")
                .isEqualTo(pki + "/apiserver.crt\n" + pki + "/etcd/peer.crt\n" + pki + "/front-proxy-client.crt\n");
    }

    @Test
    void acceptsIntermediateCa() throws Exception {
        assertThat(told("""
                        openssl req "${key[@]}" -keyout between.key -out request -subj /CN=between 2>/dev/null
                        openssl x509 -req -in request -CA ca.crt -CAkey ca.key -set_serial 8 -days 5 -out between.crt \
                          -extfile <(echo basicConstraints=critical,CA:TRUE) 2>/dev/null
                        signed apiserver between
                        cat between.crt >>apiserver.crt
                        """)).isEmpty();
    }

    /** Renewed certificates would be signed by the wrong CA, and other hosts would reject them. */
    @Test
    void replacedCaIsNotACertificateProblem() throws Exception {
        assertThat(told("authority ca kubernetes")).isEmpty();
    }

    private String told(String change) throws Exception {
        return bash(change + "\n"
                + ScriptFiles.text("pki/certificates.sh").replace("/etc/kubernetes/pki", pki.toString())
                + "\nother_authorities");
    }

    private String bash(String script) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("bash", "-c", MADE + script).directory(pki.toFile());
        builder.environment().put("SSL_CERT_DIR", pki.resolve("trusted").toString());
        var bash = builder.redirectErrorStream(true).start();
        var text = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(bash.waitFor()).as(text).isZero();
        return text;
    }
}
