package dev.kubeone.client.terminal;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Prompts for an exact word to prevent accidental confirmation. */
public final class Question {
    private Question() {}

    /**
     * Reads a secret from the terminal without echoing it, or else the first line of standard input.
     *
     * @throws OperatorException if it is empty
     */
    public static String secret(ConsoleContext console, String name) {
        try {
            var hides = console.inputIsTerminal() && echo("-echo");
            var restore = new Thread(() -> echo("echo"));
            if (hides) {
                Runtime.getRuntime().addShutdownHook(restore);
            }
            console.err().print(name + ": ");
            console.err().flush();
            var line = console.in().readLine();
            console.err().println();
            if (hides && Runtime.getRuntime().removeShutdownHook(restore)) {
                echo("echo");
            }
            if (line == null || line.isEmpty()) {
                throw FailureKind.USAGE.error(
                        "read the " + name,
                        "",
                        "nothing was entered",
                        "type it at the prompt, or pass it on standard input");
            }
            return line;
        } catch (IOException cause) {
            throw new UncheckedIOException("could not read standard input", cause);
        }
    }

    /** The JDK's console does not exist if the output is redirected. */
    private static boolean echo(String setting) {
        try {
            return new ProcessBuilder("stty", setting)
                            .inheritIO()
                            .start()
                            .onExit()
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException cause) {
            throw new UncheckedIOException("could not run stty to hide the input", cause);
        }
    }

    /** Returns whether the user typed the exact word. End of input counts as a refusal. */
    public static boolean confirmed(ConsoleContext console, String text, String word) {
        console.err().print(text);
        console.err().flush();
        try {
            var line = console.in().readLine();
            return line != null && line.strip().equals(word);
        } catch (IOException cause) {
            throw new UncheckedIOException("could not read standard input", cause);
        }
    }
}
