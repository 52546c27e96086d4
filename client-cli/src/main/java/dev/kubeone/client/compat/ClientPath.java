package dev.kubeone.client.compat;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Replaces {@code kubeone-client} in messages with its path, so that suggested commands run as printed. */
final class ClientPath extends PrintStream {
    private static final Pattern COMMAND = Pattern.compile("(?<![\\w/.-])kubeone-client(?= )");

    private final String replacement;

    ClientPath(PrintStream target, String path) {
        super(target, false, UTF_8);
        var word = path.matches("[\\w/.+-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
        this.replacement = Matcher.quoteReplacement(word);
    }

    @Override
    public void print(@Nullable String text) {
        super.print(COMMAND.matcher(String.valueOf(text)).replaceAll(replacement));
    }
}
