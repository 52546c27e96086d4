package dev.kubeone.client.compat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.client.console.ConsoleContext;
import java.io.File;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Adapts the output streams before the command line is parsed, because the parser and local mode also print. */
public final class MessageStreams {
    /** Commands whose standard output is data, which is never changed. */
    private static final Set<String> DATA = Set.of("config", "kubeconfig", "completion", "sign", "key");

    /** Commands whose standard output is progress, unless an output format is selected. */
    private static final Pattern PROGRESS =
            Pattern.compile("apply|install|upgrade|reset|local|single-node|start-\\w+|reconcile|watch");

    private MessageStreams() {}

    /** With {@code --log-format json}, writes messages and progress to standard error as JSON lines. */
    public static ConsoleContext formatted(ConsoleContext console, String... arguments) {
        var words = List.of(arguments);
        if (!String.join("\0", words).matches("(?s)(.*\0)?(-[vdy]*l[=\0]?|--log-format[=\0])json(\0.*)?")) {
            return console;
        }
        var progress = words.stream().anyMatch(PROGRESS.asMatchPredicate())
                && words.stream().noneMatch(word -> word.matches("-o.*|--output(=.*)?|-h|--help"));
        return with(console, progress ? log(console) : console.out(), log(console), false);
    }

    private static PrintStream log(ConsoleContext console) {
        return new PrintStream(new JsonLog(console.err(), console.clock()), false, UTF_8);
    }

    /**
     * Names {@code kubeone-client} by its path if it is not on PATH, as when only {@code kubeone} is linked there.
     *
     * @param home the installation directory
     */
    public static ConsoleContext locatingClient(ConsoleContext console, Path home, String... arguments) {
        var name = Dialect.CLIENT.executable();
        var found = Arrays.stream(console.environment("PATH").split(File.pathSeparator, -1))
                .anyMatch(directory -> new File(directory, name).canExecute());
        if (found) {
            return console;
        }
        var path = home.resolve("bin").resolve(name).toString();
        var out =
                Arrays.stream(arguments).anyMatch(DATA::contains) ? console.out() : new ClientPath(console.out(), path);
        return with(console, out, new ClientPath(console.err(), path), console.outputIsTerminal());
    }

    private static ConsoleContext with(ConsoleContext console, PrintStream out, PrintStream err, boolean terminal) {
        return new ConsoleContext(
                out,
                err,
                console.in(),
                console.inputIsTerminal(),
                terminal,
                console.environment(),
                console.directory(),
                console.clock());
    }
}
