package dev.kubeone.manifests.terraform;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class WrappedOutputTest {
    @Test
    void linesOfAWrapperAreLeftOutAndTheOthersKeepTheirNumbers() {
        assertThat(unwrapped("[command]/usr/bin/terraform output -json\n{\n  \"a\": 1\n}\n\n::debug::exit code 0\n"))
                .isEqualTo("\n{\n  \"a\": 1\n}\n\n\n");
    }

    @Test
    void keepsUnwrappedOutput() {
        assertThat(unwrapped("{\"a\": 1}\n")).isEqualTo("{\"a\": 1}\n");
        assertThat(unwrapped("  {\"a\": 1}")).isEqualTo("  {\"a\": 1}");
        assertThat(unwrapped("no JSON\n")).isEqualTo("no JSON\n");
    }

    private static String unwrapped(String text) {
        return new String(WrappedOutput.unwrapped(text.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }
}
