package dev.kubeone.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UploadIT extends SshTestBase {

    private CommandResult upload(String script, Consumer<OutputStream> source) {
        return hosts.session(server.address())
                .upload(new Command("Test", script, Map.of(), Duration.ofSeconds(60)), source);
    }

    private static void write(OutputStream sink, int mebibytes) {
        var random = new Random(1);
        var block = new byte[1 << 20];
        try {
            for (var n = 0; n < mebibytes; n++) {
                random.nextBytes(block);
                sink.write(block);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void deliversEveryByte() throws Exception {
        var digest = MessageDigest.getInstance("SHA-256");

        var result = upload("sha256sum", sink -> write(new DigestOutputStream(sink, digest), 24));

        assertThat(result.stdout()).startsWith(HexFormat.of().formatHex(digest.digest()));
    }

    /** With a delay, the channel's window is full when the command exits. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void reportsTheErrorOfACommandThatStopsReading(int delay) {
        var result = upload("sleep " + delay + "; echo 'disk full' >&2; exit 3", sink -> write(sink, 64));

        assertThat(result.exitCode()).isEqualTo(3);
        assertThat(result.stderr()).isEqualTo("disk full\n");
    }

    @Test
    void passesOnTheErrorOfTheSource() {
        assertThatThrownBy(() -> upload("cat >/dev/null", sink -> {
                    write(sink, 1);
                    throw new IllegalStateException("damaged");
                }))
                .hasMessage("damaged");
        assertThat(run(server.address(), "echo usable").stdout()).isEqualTo("usable\n");
    }
}
