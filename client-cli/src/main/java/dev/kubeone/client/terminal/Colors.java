package dev.kubeone.client.terminal;

import dev.kubeone.client.console.ConsoleContext;

/** Applies ANSI colors to text, or leaves it unchanged if color is disabled. */
public enum Colors {
    PLAIN(false),
    COLOURED(true);

    private final boolean colours;

    Colors(boolean colours) {
        this.colours = colours;
    }

    /** Enables color only on a terminal, unless {@code NO_COLOR} (no-color.org) or {@code --no-color} is set. */
    public static Colors of(ConsoleContext console, boolean refused) {
        var wanted = console.outputIsTerminal()
                && !refused
                && console.environment("NO_COLOR").isEmpty()
                && !console.environment("TERM").equals("dumb");
        return wanted ? COLOURED : PLAIN;
    }

    public String good(String text) {
        return paint("32", text);
    }

    public String bad(String text) {
        return paint("31", text);
    }

    public String attention(String text) {
        return paint("33", text);
    }

    public String faint(String text) {
        return paint("2", text);
    }

    public String strong(String text) {
        return paint("1", text);
    }

    private String paint(String code, String text) {
        return colours && !text.isEmpty() ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
    }
}
