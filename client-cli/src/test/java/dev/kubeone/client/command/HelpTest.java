package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Golden;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Tests help, completion, version and usage errors, which need no server or manifest. */
final class HelpTest extends CommandCase {
    @Test
    void everyCommandHasHelp() {
        var program = Program.line(console(), (flags, purpose) -> {
            throw new AssertionError("help must not contact a server");
        });
        var text = new StringBuilder(program.getUsageMessage());
        program.getSubcommands().forEach((name, command) -> {
            text.append("\n=== ").append(name).append('\n').append(command.getUsageMessage());
        });

        Golden.check("help.txt", text.toString());
    }

    @Test
    void theFirstLineOfEveryCommandsDescriptionIsOneWholeSentence() {
        var root = Program.line(console(), (flags, purpose) -> {
            throw new AssertionError("help must not contact a server");
        });

        assertThat(withSubcommands(root)).hasSizeGreaterThan(40).allSatisfy(command -> {
            var description = command.getCommandSpec().usageMessage().description();
            assertThat(description).as(command.getCommandName()).isNotEmpty();
            assertThat(description[0]).as(command.getCommandName()).matches("[A-Z][^.]*\\.");
            assertThat(description[0]).as("imperative mood").doesNotMatch("\\w+s\\b.*");
        });
    }

    @Test
    void everyCommandHasAnExampleThatParses() {
        var root = Program.line(console(), (flags, purpose) -> {
            throw new AssertionError("help must not contact a server");
        });

        assertThat(withSubcommands(root)).allSatisfy(command -> {
            var spec = command.getCommandSpec();
            var footer = String.join("\n", spec.usageMessage().footer());
            assertThat(footer).as(spec.qualifiedName()).contains("Example", spec.qualifiedName());
            assertThat(ShellLines.invocations(footer))
                    .isNotEmpty()
                    .allSatisfy(example -> assertThat(ShellLines.parseError(example, true, root))
                            .isEmpty());
        });
    }

    @Test
    void helpListsEveryCommandOnceUnderAHeading() {
        assertThat(run("--help")).isZero();

        assertThat(Commands.groups().values().stream().flatMap(List::stream))
                .hasSameSizeAs(Commands.all().keySet());
        Commands.groups().forEach((heading, names) -> {
            assertThat(out()).contains("\n" + heading + ":\n  " + names.get(0) + " ");
            names.forEach(name -> assertThat(out()).containsOnlyOnce("\n  " + name + " "));
        });
    }

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command), command.getSubcommands().values().stream().flatMap(HelpTest::withSubcommands));
    }

    @Test
    void completionKnowsEveryCommandInEveryShell() {
        for (var shell : new String[] {"bash", "zsh", "fish"}) {
            forget();
            assertThat(run("completion", shell)).isZero();
            assertThat(out()).contains("start-install", "kubeconfig", "auto-approve");
        }
    }

    @Test
    void versionNeedsNoServer() {
        assertThat(run("version")).isZero();
        assertThat(out()).startsWith("kubeone-client ").doesNotContain("${");
    }

    @Test
    void anUnknownCommandIsAUsageErrorWithTheNearest() {
        assertThat(run("statsu")).isEqualTo(2);
        assertThat(err()).contains("Did you mean: status");
        assertThat(run()).isEqualTo(2);
        assertThat(run("status", "not a name")).isEqualTo(2);
    }
}
