package dev.kubeone.client.follow;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.output.DataWriter;
import dev.kubeone.client.output.OutputFormat;
import dev.kubeone.client.run.WatchView;
import dev.kubeone.client.terminal.Colors;
import dev.kubeone.client.terminal.TerminalSize;
import dev.kubeone.client.text.CommandHints;
import dev.kubeone.client.watch.LiveView;
import dev.kubeone.client.watch.PlainView;
import dev.kubeone.workflows.contract.StartCommand;
import java.io.PrintStream;
import java.util.List;

/**
 * The output streams of a command. With JSON or YAML output, standard output contains only the document, and all
 * messages go to standard error.
 *
 * @param all whether to list every host, regardless of their number
 * @param timings whether to print the timing table when a run finishes
 * @param hints completes the commands in messages
 */
public record Screen(
        ConsoleContext console, Colors ink, OutputFormat format, boolean all, boolean timings, CommandHints hints) {
    public Screen(ConsoleContext console, Colors ink, OutputFormat format) {
        this(console, ink, format, false, false, CommandHints.NONE);
    }

    /** Returns a copy that lists every host if {@code everyHost} is true. */
    public Screen naming(boolean everyHost) {
        return new Screen(console, ink, format, all || everyHost, timings, hints);
    }

    public Screen withTimings(boolean enabled) {
        return new Screen(console, ink, format, all, enabled, hints);
    }

    public Screen with(CommandHints others) {
        return new Screen(console, ink, format, all, timings, others);
    }

    /** Returns a copy whose hints repeat the command that started a run. */
    public Screen about(StartCommand command) {
        return with(hints.about(command));
    }

    public boolean document() {
        return format != OutputFormat.text;
    }

    /** Returns the stream for human-readable messages. */
    public PrintStream talk() {
        return document() ? console.err() : console.out();
    }

    public void say(String line) {
        talk().println(hints.complete(line));
    }

    public void say(List<String> lines) {
        lines.forEach(this::say);
    }

    /** Prints the result: {@code data} as JSON or YAML, or {@code lines} as text. */
    public void answer(Object data, List<String> lines) {
        if (document()) {
            console.out().println(DataWriter.write(data, format, hints::complete));
        } else {
            say(lines);
        }
    }

    /** Returns whether lines can be updated in place. */
    public boolean live() {
        return !document()
                && console.outputIsTerminal()
                && !console.environment("TERM").equals("dumb");
    }

    public WatchView view() {
        return live() ? new LiveView(console.out(), ink, TerminalSize.ask()) : new PlainView(talk());
    }

    public long nowMs() {
        return console.clock().millis();
    }
}
