package dev.kubeone.steps.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.check.ScratchHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EndpointRedirectTest {
    @Test
    void rulesAreDeletedAlthoughTheEndpointHasOtherAddressesNow(@TempDir Path root) throws IOException {
        var iptables = Files.writeString(root.resolve("iptables"), """
                #!/bin/sh
                if [ "$5" != -S ]; then printf '%s|' "$@"; echo; exit; fi
                echo '-P OUTPUT ACCEPT'
                printf -- '-A OUTPUT -d %s -m comment --comment "kubeone: until the endpoint answers"\\n' 192.0.2.1/32 192.0.2.2/32
                echo '-A OUTPUT -m comment --comment "kubernetes service portals" -j KUBE-SERVICES'
                """);
        assertThat(iptables.toFile().setExecutable(true)).isTrue();

        var deleted = new ScratchHost(root)
                .command("getent", "echo 192.0.2.3")
                .command("ip6tables", "return 3")
                .commands("""
                set -euo pipefail
                unset -f iptables
                PATH='%s':$PATH
                . src/main/java/dev/kubeone/steps/endpoint/own-endpoint.sh
                end_redirect
                """.formatted(root));

        assertThat(deleted.lines())
                .containsExactly(
                        "-w|10|-t|nat|-D|OUTPUT|-d|192.0.2.1/32|-m|comment|--comment|kubeone: until the endpoint answers|",
                        "-w|10|-t|nat|-D|OUTPUT|-d|192.0.2.2/32|-m|comment|--comment|kubeone: until the endpoint answers|");
    }
}
