package dev.kubeone.client.terminal;

import dev.kubeone.client.console.ConsoleContext;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Prompts for an exact word to prevent accidental confirmation. */
public final class Question {
    private Question() {}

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
