package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerConfigTest {
    @TempDir
    Path folder;

    @Test
    void onlyALocalModeWorkerThatVerifiesSignaturesOffersItsMachine() throws IOException {
        assertThat(config(Map.of()).offersOwnMachine()).isFalse();
        assertThat(config(Map.of("KUBEONE_LOCAL_MODE", "true")).offersOwnMachine())
                .isTrue();
        assertThat(config(Map.of("KUBEONE_LOCAL_MODE", "true", "KUBEONE_TRUST", "server"))
                        .offersOwnMachine())
                .isFalse();
    }

    @Test
    void newHostKeysAreForbiddenOnlyExplicitly() throws IOException {
        assertThat(config(Map.of()).forbidNewHostKeys()).isFalse();
        assertThat(config(Map.of("KUBEONE_ACCEPT_NEW_HOST_KEYS", "false")).forbidNewHostKeys())
                .isTrue();
    }

    private WorkerConfig config(Map<String, String> variables) throws IOException {
        Files.writeString(folder.resolve("allowed_signers"), "");
        var environment = new HashMap<>(variables);
        environment.put("KUBEONE_STATE", folder.toString());
        return WorkerConfig.from(environment);
    }
}
