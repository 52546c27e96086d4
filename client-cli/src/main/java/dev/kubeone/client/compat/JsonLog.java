package dev.kubeone.client.compat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Clock;
import java.time.temporal.ChronoUnit;

/** Writes each line as a JSON object with the fields of KubeOne's log: level, msg and time. */
final class JsonLog extends OutputStream {
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final PrintStream target;
    private final Clock clock;

    JsonLog(PrintStream target, Clock clock) {
        this.target = target;
        this.clock = clock;
    }

    @Override
    public synchronized void write(int next) {
        if (next == '\n') {
            flush();
        } else {
            line.write(next);
        }
    }

    /** Writes an unfinished line, such as a prompt. */
    @Override
    public synchronized void flush() {
        var text = line.toString(UTF_8);
        line.reset();
        if (text.isBlank()) {
            return;
        }
        var level = text.matches("(?s)(error|warning): .*") ? text.substring(0, text.indexOf(':')) : "info";
        target.println(JsonNodeFactory.instance
                .objectNode()
                .put("level", level)
                .put("msg", level.equals("info") ? text : text.substring(level.length() + 2))
                .put("time", clock.instant().truncatedTo(ChronoUnit.SECONDS).toString()));
    }
}
