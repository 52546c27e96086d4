package dev.kubeone.workflows.payloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptedPayloadsTest extends PayloadStoreContract {
    @TempDir
    Path folder;

    @Override
    PayloadStore store() {
        return with((byte) 1);
    }

    private PayloadStore with(byte secret) {
        var key = new byte[32];
        key[0] = secret;
        return new EncryptedPayloads(StoredPayloads.in(folder), new SecretKeySpec(key, "AES"));
    }

    @Test
    void storedPayloadsAreEncryptedAndNeedTheSameKey() {
        var key = new PayloadStore.Key("cluster/demo", "ab".repeat(32));
        store().put(key, "marker-of-a-private-thing".getBytes(StandardCharsets.UTF_8));
        assertThat(new String(StoredPayloads.in(folder).get(key), StandardCharsets.ISO_8859_1))
                .doesNotContain("marker");
        assertThatThrownBy(() -> with((byte) 2).get(key)).hasMessageContaining("KUBEONE_PAYLOADS_KEY");
    }
}
