package dev.kubeone.hosts.ssh;

import java.util.regex.Pattern;

/** Converts terminal output to plain log lines. */
final class TerminalText {
    private static final Pattern ESCAPES = Pattern.compile("\u001b(\\[[0-9;?]*[ -/]*[@-~]|\\][^\u0007]*\u0007|[@-Z])");
    private static final Pattern CONTROLS = Pattern.compile("[\\p{Cntrl}&&[^\t]]");

    private TerminalText() {}

    /** Strips colors and control characters. For a line that was overwritten in place, keeps the final text. */
    static String plain(String line) {
        var text = ESCAPES.matcher(line).replaceAll("").stripTrailing();
        var last = text.substring(text.lastIndexOf('\r') + 1);
        return CONTROLS.matcher(last).replaceAll("");
    }
}
