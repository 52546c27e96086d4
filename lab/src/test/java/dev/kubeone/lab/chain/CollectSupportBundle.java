package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.PlantedSecrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Collections;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Two control planes are powered off. A support bundle needs neither them nor the API, and has no secret. */
final class CollectSupportBundle extends Scenario {
    @Override
    void run() throws IOException {
        availability.expectOutage();
        cluster.controlPlanes.subList(1, 3).forEach(host -> hosts.lab("poweroff", host));
        var key = onFirst("cat " + PKI + "ca.key").lines().toList();
        onFirst("""
                set -e
                cat >/run/planted <<'END'
                cat /etc/kubernetes/pki/ca.key
                echo login with %s failed; echo joining with abcdef.0123456789abcdef
                echo GET https://me:mark3r-url@example.com; echo password=mark3r-unknown
                END
                printf '[Service]\\nExecStartPre=+sh /run/planted\\n' | install -D -m 644 /dev/stdin /run/systemd/system/api-watchdog.service.d/log.conf
                systemctl daemon-reload
                systemctl restart api-watchdog
                rm -r /run/systemd/system/api-watchdog.service.d
                """.formatted(PlantedSecrets.MARKER));

        Files.deleteIfExists(file("bundle.zip"));
        succeed("support-bundle", "--file", file("bundle.zip").toString());

        var files = new TreeMap<String, String>();
        try (var zip = new ZipFile(file("bundle.zip").toFile())) {
            for (var entry : Collections.list(zip.entries())) {
                files.put(
                        entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        var first = "hosts/" + controlPlane(1);
        assertThat(files.keySet())
                .contains("runs.json", "findings.json", "health.json", "etcd.json", first + "/etcd.log");
        assertThat(files.get("missing.txt")).contains("hosts/" + controlPlane(3) + "/: ");
        assertThat(files.get(first + "/api-watchdog.log")).contains("login with [redacted] failed");
        files.forEach((name, text) -> assertThat(
                        Stream.of("mark3r", "0123456789abcdef", key.get(1), key.get(key.size() - 2))
                                .filter(text::contains))
                .as(name)
                .isEmpty());
    }

    @Override
    boolean endsHealthy() {
        return false;
    }
}
