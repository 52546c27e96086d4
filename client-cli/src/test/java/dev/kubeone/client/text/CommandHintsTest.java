package dev.kubeone.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.workflows.contract.StartCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandHintsTest {
    private static final CommandHints HINTS = hints(List.of(), "-m", "/here/my prod's.yaml", "-t", "/here/tf.json");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "next: kubeone-client plan -m FILE   # shows|next: kubeone-client plan FLAGS   # shows",
                "run kubeone-client apply to join them|run kubeone-client apply FLAGS to join them",
                "run kubeone-client apply --remove-hosts; then retry|run kubeone-client apply --remove-hosts FLAGS; then retry",
                "kubeone-client etcd recover --from cp-1|kubeone-client etcd recover --from cp-1 FLAGS",
                "kubeone-client reconcile --fix packages -m FILE, then|kubeone-client reconcile --fix packages FLAGS, then",
                "run the same command again|run kubeone-client patch --security-only FLAGS",
                "kubeone-client patch -m FILE   # with the arguments of this run|kubeone-client patch --security-only FLAGS",
                "kubeone-client retry demo|kubeone-client retry demo",
                "specify the manifest with -m FILE|specify the manifest with -m FILE"
            })
    void commandsGetTheFlagsOfTheManifestOnce(String line, String completed) {
        assertThat(HINTS.complete(line)).isEqualTo(completed.replace("FLAGS", "-m 'my prod'\\''s.yaml' -t tf.json"));
    }

    @Test
    void theDefaultManifestOnlyReplacesThePlaceholder() {
        assertThat(hints(List.of(), "-m", "/here/kubeone.yaml")
                        .complete("kubeone-client apply, kubeone-client plan -m FILE"))
                .isEqualTo("kubeone-client apply, kubeone-client plan -m kubeone.yaml");
    }

    @Test
    void commandsKeepTheServerExceptThoseOfLocalMode() {
        var hints = hints(List.of("--profile", "eu $1"), "-m", "/here/a.yaml");

        assertThat(hints.complete("kubeone-client apply, kubeone-client retry demo, kubeone-client local start"))
                .isEqualTo(
                        "kubeone-client --profile 'eu $1' apply -m a.yaml, kubeone-client --profile 'eu $1' retry demo, kubeone-client local start");
    }

    @Test
    void onlyCommandsThatLogInToHostsAskForThePasswordAgain() {
        assertThat(hints(List.of("--ask-sudo-password"))
                        .complete("kubeone-client drift demo, kubeone-client retry demo"))
                .isEqualTo("kubeone-client --ask-sudo-password drift demo, kubeone-client retry demo");
    }

    @Test
    void aManifestInAnotherDirectoryKeepsItsPath() {
        assertThat(hints(List.of(), "-m", "/hereafter/kubeone.yaml").complete("kubeone-client apply"))
                .isEqualTo("kubeone-client apply -m /hereafter/kubeone.yaml");
    }

    private static CommandHints hints(List<String> server, String... manifest) {
        return new CommandHints(
                new StartCommand(false, List.of("patch", "--security-only"), List.of(manifest)),
                server,
                Path.of("/here"));
    }
}
