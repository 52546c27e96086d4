package dev.kubeone.sealing.age;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgeTest {

    private static final Path AGE = Path.of("/usr/bin/age");
    private static final AgeKey KEY = AgeKey.generate();

    @Test
    void readsAFileThatAgeWrote() throws IOException {
        var key = AgeKey.of("B".repeat(32).getBytes(US_ASCII));
        var file = Base64.getDecoder()
                .decode(
                        "YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBuaFdlNmFXM0JHS2lGMDFKaVNNZmJaNG5uMDB6VDF4WDdOa2"
                                + "phOTQ5UWprCndjTWd0YmZ1aTc2UTBrNnFQdEN0ZjFYdDVBVHV2Um5ZTytEQzJHaWpyOGMKLS0tIHEvMllTSWUvSERZaVFPSFloV0"
                                + "tQelkzRFF6UlIvNUR3SmdtYWlhREhtelUKBzDwhSer15e92i+blxSCpNJyOTo/I/QXTnRrrKbbWQl5SKctsBm9+hPjO1r40Q==");

        assertThat(key.recipient()).isEqualTo("age1zvkyg2lqzraa2lnjvqej32nkuu0ues2s82hzrye869xeexvn73equnujwj");
        assertThat(decrypted(file, key)).asString(US_ASCII).isEqualTo("written by age");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_535, 65_536, 65_537, 131_072, 17_000_000})
    void exchangesFilesWithAge(int size, @TempDir Path directory) throws Exception {
        assumeTrue(Files.isExecutable(AGE), "age is not installed");
        var plain = random(size);
        var key = Files.writeString(directory.resolve("key"), KEY.file());

        assertThat(age(directory, encrypted(plain), "-d", "-i", key.toString())).isEqualTo(plain);
        assertThat(decrypted(age(directory, plain, "-e", "-r", KEY.recipient()), KEY))
                .isEqualTo(plain);
    }

    @Test
    void anAddedRecipientAndTheEarlierOneDecryptTheSamePayload() throws IOException {
        var plain = random(200_000);
        var other = AgeKey.generate();
        var source = new ByteArrayInputStream(encrypted(plain));
        var header = AgeHeader.read(source);
        var file = new ByteArrayOutputStream();

        header.with(other.recipient(), header.fileKey(List.of(KEY))).write(file);
        source.transferTo(file);

        assertThat(decrypted(file.toByteArray(), other)).isEqualTo(plain);
        assertThat(decrypted(file.toByteArray(), KEY)).isEqualTo(plain);
    }

    @Test
    void everyChangedByteAndEveryTruncationIsDetected() throws IOException {
        var file = encrypted(random(20));
        for (var n = 0; n < file.length; n++) {
            var changed = file.clone();
            changed[n] ^= 0x20;
            var shorter = Arrays.copyOf(file, n);

            assertThatThrownBy(() -> decrypted(changed, KEY), "byte %d", n).isInstanceOf(AgeException.class);
            assertThatThrownBy(() -> decrypted(shorter, KEY), "%d bytes", n).hasMessageContaining("truncated");
        }
    }

    @Test
    void aFileThatEndsBetweenTwoBlocksOrContinuesAfterTheLastIsRejected() throws IOException {
        var file = encrypted(random(2 * AgeOutput.BLOCK));

        assertThatThrownBy(() -> decrypted(Arrays.copyOf(file, file.length - AgeOutput.BLOCK - 16), KEY))
                .hasMessageContaining("truncated");
        assertThatThrownBy(() -> decrypted(Arrays.copyOf(file, file.length + 1), KEY))
                .hasMessageContaining("corrupt");
    }

    @Test
    void keysWithATypoOrALowOrderAreRejected() {
        var recipient = KEY.recipient();
        var typo = recipient.substring(0, 10) + (recipient.charAt(10) == 'q' ? 'p' : 'q') + recipient.substring(11);

        assertThat(AgeKey.isRecipient(recipient)).isTrue();
        assertThat(List.of(typo, "", "age1", KEY.file(), Bech32.encode("age", new byte[32])))
                .noneMatch(AgeKey::isRecipient);
        assertThat(AgeKey.parse(KEY.file())).extracting(AgeKey::recipient).containsExactly(recipient);
        assertThat(AgeKey.parse(recipient)).isEmpty();
    }

    private static byte[] age(Path directory, byte[] input, String... arguments) throws Exception {
        var command = new ProcessBuilder(AGE.toString());
        command.command().addAll(List.of(arguments));
        var process = command.redirectInput(
                        Files.write(directory.resolve("input"), input).toFile())
                .start();
        var output = process.getInputStream().readAllBytes();
        assertThat(process.waitFor()).isZero();
        return output;
    }

    private static byte[] random(int size) {
        var bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    private static byte[] encrypted(byte[] plain) throws IOException {
        var file = new ByteArrayOutputStream();
        var output = new AgeOutput(file, List.of(KEY.recipient()));
        output.write(plain);
        output.finish();
        return file.toByteArray();
    }

    private static byte[] decrypted(byte[] file, AgeKey key) throws IOException {
        return AgeInput.open(new ByteArrayInputStream(file), List.of(key)).readAllBytes();
    }
}
