package dev.kubeone.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class KeyFormatTest {

    /** One in 256 ed25519 keys has such a line, depending on the last byte of its random check value. */
    @Test
    void aPrivateKeyWithALineLikeAPublicOnesIsPrivate() {
        var bytes = Arrays.copyOf("openssh-key-v1\0".getBytes(StandardCharsets.US_ASCII), 210);
        bytes[109] = 11;
        var encoded = Base64.getMimeEncoder(70, new byte[] {'\n'}).encodeToString(bytes);
        assertThat(encoded.lines()).anyMatch(line -> line.startsWith("AAAA"));

        var key = "-----BEGIN OPENSSH PRIVATE KEY-----\n" + encoded + "\n-----END OPENSSH PRIVATE KEY-----\n";
        assertThat(KeyFormat.problem(key, false)).isEmpty();
    }

    /** PuTTY key files contain both the public and the private key. */
    @Test
    void aKeyOfPuttyIsPrivate() {
        var key = """
                PuTTY-User-Key-File-2: ssh-ed25519
                Encryption: none
                Comment: operator
                Public-Lines: 2
                AAAAC3NzaC1lZDI1NTE5AAAAIDmyQrFMIbBvAZqXg9uRCg1Yb0rZUkDwpGzv6bOt
                8Z3k
                Private-Lines: 1
                AAAAIE==
                """;
        assertThat(KeyFormat.problem(key, false)).isEmpty();
    }

    @Test
    void aPublicKeyIsPublic() {
        var key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDmyQrFMIbBvAZqXg9uRCg1Yb0rZUkDwpGzv6bOt8Z3k me\n";
        assertThat(KeyFormat.problem(key, false))
                .hasValueSatisfying(found -> assertThat(found.what()).isEqualTo("is a public key"));
    }
}
