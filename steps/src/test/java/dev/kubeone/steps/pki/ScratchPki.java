package dev.kubeone.steps.pki;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes certificates with OpenSSL onto a {@link ScratchHost}. Paths are relative to its /etc/kubernetes/pki. */
public record ScratchPki(Path root) {
    public static final String KUBELET = "../../../var/lib/kubelet/pki/kubelet-client-current";

    public ScratchPki {
        Tools.assume("openssl");
    }

    /** @param issuer "" for a CA; every CA has the same name, as in a replaced cluster */
    public ScratchPki certificate(String name, String subject, String issuer, int days, String... more)
            throws Exception {
        var directory = Files.createDirectories(root.resolve("etc/kubernetes/pki"));
        Files.createDirectories(path(name).getParent());
        var command = new ArrayList<>(List.of(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:P-256",
                "-nodes",
                "-subj",
                subject,
                "-days",
                String.valueOf(days),
                "-keyout",
                name + ".key",
                "-out",
                name + ".crt"));
        if (!issuer.isEmpty()) {
            command.addAll(List.of("-CA", issuer + ".crt", "-CAkey", issuer + ".key"));
        }
        command.addAll(List.of(more));
        var process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        Files.writeString(path(name + ".pem"), text(name + ".crt") + text(name + ".key"));
        return this;
    }

    public Path path(String file) {
        return root.resolve("etc/kubernetes/pki").resolve(file).normalize();
    }

    public String text(String file) throws IOException {
        return Files.readString(path(file));
    }
}
