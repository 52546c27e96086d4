package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.compat.Invocation;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.text.CommandHints;
import dev.kubeone.workflows.contract.StartCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Checks the commands and flags in every message of the product, after the client has completed them. */
final class HintsInSourcesTest {
    /** Two sentences speak of the program itself. */
    private static final Pattern HINT = Pattern.compile("kubeone-client (?!applies |with )([a-z][\\w ./=-]*)");

    private static final CommandHints FLAGS = CommandHints.NONE.about(
            new StartCommand(false, List.of("apply"), List.of("-m", "a.yaml", "-t", "tf.json")));

    private final CommandLine program = program(Dialect.CLIENT);

    @Test
    void everyHintNamesACommandAndItsFlags() throws IOException {
        var hints = new ArrayList<String>();
        for (var module : List.of(
                "activities",
                "catalog",
                "client",
                "client-cli",
                "manifests",
                "model",
                "steps",
                "worker",
                "transfer",
                "workflows")) {
            try (var files = Files.walk(Path.of("..", module, "src", "main"))) {
                for (var file : files.filter(each -> each.toString().matches(".*[.](java|sh)"))
                        .toList()) {
                    var text = Files.readString(file)
                            .replaceAll("(?m)^ *(/?\\*|//).*", "")
                            .replaceAll("\"\\s*\\+\\s*\"", "");
                    HINT.matcher(FLAGS.complete(text)).results().forEach(hint -> hints.add(hint.group(1)));
                }
            }
        }

        assertThat(hints).hasSizeGreaterThan(200);
        assertThat(hints.stream().filter(hint -> unknownWord(hint).isPresent())).isEmpty();
    }

    @Test
    void detectsAnUnknownCommandAndFlag() {
        assertThat(unknownWord("uncordon w-1")).hasValue("uncordon");
        assertThat(unknownWord("etcd recover --from cp-1 --to cp-2")).hasValue("--to");
    }

    @Test
    void theServerMayPrecedeTheCommand() {
        program.parseArgs("--profile", "eu", "retry", "demo");

        assertThat(program.<RootCommand>getCommand().hints().complete("kubeone-client watch demo"))
                .isEqualTo("kubeone-client --profile eu watch demo");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            patch -y --security-only --hosts a,b -o json     | patch --security-only --hosts a,b -m kubeone.yaml
            restore latest --detach -m /a.yaml --profile eu  | --profile eu restore latest -m /a.yaml
            restore --file a.age --key a.key -t -            | restore --file a.age --key a.key -m kubeone.yaml -t -
            etcd recover --from cp-2 -v -c c.yaml            | etcd recover --from cp-2 -m kubeone.yaml -c c.yaml
            apply --remove-hosts=false                       | apply --remove-hosts=false -m kubeone.yaml
            """)
    void theSameCommandKeepsItsArgumentsButNotItsApproval(String typed, String suggested) {
        for (var line : List.of(typed, suggested)) {
            program.parseArgs(line.split(" "));
            assertThat(program.<RootCommand>getCommand().hints().complete("run the same command again"))
                    .isEqualTo("run kubeone-client " + suggested);
        }
    }

    @Test
    void aCommandOfTheLauncherThatImpliesApprovalIsSuggestedWithoutIt() {
        var launcher = program(Dialect.KUBEONE);
        var suggested = "upgrade --accept-new-host-keys --auto-approve=false -m a.yaml";
        for (var line : List.of("upgrade a.yaml", suggested)) {
            launcher.parseArgs(Invocation.arranged(Dialect.KUBEONE, launcher.getCommandSpec(), line.split(" ")));
            assertThat(launcher.<RootCommand>getCommand().hints().complete("the same command again"))
                    .isEqualTo("kubeone " + suggested);
        }
        assertThat(launcher.getSubcommands()
                        .get("upgrade")
                        .<StartRunCommand>getCommand()
                        .approved())
                .isFalse();
    }

    /** The client registers its unlisted commands only if the arguments name them. */
    private static CommandLine program(Dialect dialect) {
        return Program.line(
                dialect,
                ConsoleContext.ofProcess(),
                (flags, purpose) -> {
                    throw new AssertionError("parsing must not contact a server");
                },
                "document",
                "migrate");
    }

    /** The sentence around a hint continues at the second word in a row that is not a flag. */
    private Optional<String> unknownWord(String hint) {
        var words = new ArrayDeque<>(List.of(hint.replaceAll("\\.( .*)?$", "").split(" +")));
        var command = program;
        while (!words.isEmpty() && command.getSubcommands().containsKey(words.peek())) {
            command = command.getSubcommands().get(words.pop());
        }
        if (command.equals(program)) {
            return Optional.of(words.pop());
        }
        for (var plain = 0; plain < 2 && !words.isEmpty(); ) {
            var word = words.pop().replaceFirst("=.*", "");
            plain = word.matches("--?[a-z].*") ? 0 : plain + 1;
            if (plain == 0 && !command.getCommandSpec().optionsMap().containsKey(word)) {
                return Optional.of(word);
            }
        }
        return Optional.empty();
    }
}
