package dev.kubeone.steps.pki;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import dev.kubeone.steps.scripts.Script;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that kubeadm writes on a control plane that joins while ca.crt holds the two CAs of a rotation. */
class CaBundleTest {
    private static final String OLD = "-----BEGIN CERTIFICATE-----\nb2xk\n-----END CERTIFICATE-----\n";
    private static final String NEW = "-----BEGIN CERTIFICATE-----\nbmV3\n-----END CERTIFICATE-----\n";
    private static final String MANIFEST = "etc/kubernetes/manifests/kube-controller-manager.yaml";
    private static final String SIGNING_CA = "etc/kubernetes/pki/kubeone/signing-ca.crt";

    @TempDir
    private Path root;

    private ScratchHost host;

    @BeforeEach
    void joinDuringARotation() {
        host = new ScratchHost(root)
                .file("/etc/kubernetes/pki/ca.crt", NEW + OLD)
                .file("/etc/kubernetes/admin.conf", trusting(NEW))
                .file("/" + MANIFEST, "- --cluster-signing-cert-file=$ROOT/etc/kubernetes/pki/ca.crt\n");
        run("follow_bundle");
    }

    @Test
    void kubeconfigsTrustBothCasAndOnlyTheFirstSigns() {
        assertThat(root.resolve("etc/kubernetes/admin.conf")).hasContent(trusting(NEW + OLD));
        assertThat(root.resolve(SIGNING_CA)).hasContent(NEW);
        assertThat(root.resolve(MANIFEST)).hasContent("- --cluster-signing-cert-file=" + root.resolve(SIGNING_CA));
    }

    @Test
    void aRollbackLeavesOnlyTheOldCaAndKubeadmsFlag() {
        host.file("/etc/kubernetes/pki/ca.crt", OLD);

        run("embed_cas; separate_signing_ca");

        assertThat(root.resolve("etc/kubernetes/admin.conf")).hasContent(trusting(OLD));
        assertThat(root.resolve(SIGNING_CA)).doesNotExist();
        assertThat(root.resolve(MANIFEST))
                .hasContent("- --cluster-signing-cert-file=" + root.resolve("etc/kubernetes/pki/ca.crt"));
    }

    private void run(String commands) {
        host.commands("set -e\n" + host.relocated(Script.file("pki/bundle.sh").text()) + "\n" + commands);
    }

    private static String trusting(String cas) {
        return "    certificate-authority-data: " + Base64.getEncoder().encodeToString(cas.getBytes(UTF_8)) + "\n";
    }
}
