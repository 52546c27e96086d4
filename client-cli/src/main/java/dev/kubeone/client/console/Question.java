package dev.kubeone.client.console;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Prompts for an exact word to prevent accidental confirmation. */
public final class Question {
    private Question() {}

    /** Returns whether the user typed the exact word. End of input counts as a refusal. */
    public static boolean confirmed(ConsoleContext around, String text, String word) {
        around.err().print(text);
        around.err().flush();
        try {
            var line = around.in().readLine();
            return line != null && line.strip().equals(word);
        } catch (IOException cause) {
            throw new UncheckedIOException("could not read standard input", cause);
        }
    }
}
