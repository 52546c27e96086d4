package dev.kubeone.client.access;

import dev.kubeone.client.console.ConsoleContext;
import java.io.IOException;
import java.util.Optional;

/** Opens a URL in the user's browser. */
public final class Browser {
    private Browser() {}

    /** Does nothing without a terminal or a desktop. A failure is only a warning, because the URL is also printed. */
    public static void open(String url, ConsoleContext console) {
        opener(console).ifPresent(program -> {
            try {
                new ProcessBuilder(program, url)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
            } catch (IOException cause) {
                console.warn("could not open a browser: " + cause.getMessage());
            }
        });
    }

    private static Optional<String> opener(ConsoleContext console) {
        if (!console.outputIsTerminal()) {
            return Optional.empty();
        }
        if (!console.environment("BROWSER").isEmpty()) {
            return Optional.of(console.environment("BROWSER"));
        }
        if (System.getProperty("os.name", "").startsWith("Mac")) {
            return Optional.of("open");
        }
        var desktop = console.environment("DISPLAY") + console.environment("WAYLAND_DISPLAY");
        return desktop.isEmpty() ? Optional.empty() : Optional.of("xdg-open");
    }
}
