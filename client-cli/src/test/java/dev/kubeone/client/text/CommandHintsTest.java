package dev.kubeone.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandHintsTest {
    private static final CommandHints HINTS = CommandHints.of(
            List.of(Map.entry("-m", "my prod's.yaml"), Map.entry("-t", "tf.json"), Map.entry("-c", "")));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "next: kubeone-client plan -m FILE   # shows|next: kubeone-client plan FLAGS   # shows",
                "run kubeone-client apply to join them|run kubeone-client apply FLAGS to join them",
                "run kubeone-client apply --remove-hosts; then retry|run kubeone-client apply --remove-hosts FLAGS; then retry",
                "kubeone-client etcd recover --from cp-1|kubeone-client etcd recover --from cp-1 FLAGS",
                "kubeone-client reconcile --fix packages -m FILE, then|kubeone-client reconcile --fix packages FLAGS, then",
                "kubeone-client retry demo|kubeone-client retry demo",
                "specify the manifest with -m FILE|specify the manifest with -m FILE"
            })
    void commandsGetTheFlagsOfTheManifestOnce(String line, String completed) {
        assertThat(HINTS.complete(line)).isEqualTo(completed.replace("FLAGS", "-m 'my prod'\\''s.yaml' -t tf.json"));
    }

    @Test
    void theDefaultManifestOnlyReplacesThePlaceholder() {
        assertThat(CommandHints.of(List.of(Map.entry("-m", "kubeone.yaml")))
                        .complete("kubeone-client apply, kubeone-client plan -m FILE"))
                .isEqualTo("kubeone-client apply, kubeone-client plan -m kubeone.yaml");
    }

    @Test
    void commandsKeepTheServerExceptThoseOfLocalMode() {
        var hints =
                CommandHints.of(List.of(Map.entry("-m", "a.yaml"))).onServer(List.of(Map.entry("--profile", "eu $1")));

        assertThat(hints.complete("kubeone-client apply, kubeone-client retry demo, kubeone-client local start"))
                .isEqualTo(
                        "kubeone-client --profile 'eu $1' apply -m a.yaml, kubeone-client --profile 'eu $1' retry demo, kubeone-client local start");
    }
}
