package dev.kubeone.hosts.ssh;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Parses the output of run-job.sh: a status line, the job's output, and a final line with the attempt's marker. */
final class JobStream {
    /** Callbacks for the events in the stream. */
    interface Events {
        void secretsWanted();

        /** The host has recorded a higher fencing token. */
        void fenced(String seen);

        /** The host is shutting down and cannot start jobs. */
        void stopping();

        /** Output follows, starting at this byte offset in the attempt's log. */
        void follows(int attempt, long offset, boolean recorded);

        /** @param end the log offset of the next line */
        void line(String line, long end);

        void ended(End end);
    }

    /**
     * The outcome of an attempt.
     *
     * @param exitCode the exit code, or "lost" if the unit disappeared without a result
     * @param result exited, timeout, oom-kill or killed-…
     */
    record End(String exitCode, long started, long ended, String result) {}

    private static final int LONGEST_LINE = 16 * 1024;
    private static final char MARK_BEGINS = '\u0001';

    private final Events events;
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    private boolean ready;
    private String mark = "";
    private long offset;
    private boolean over;

    JobStream(Events events) {
        this.events = events;
    }

    boolean isReady() {
        return ready;
    }

    boolean isOver() {
        return over;
    }

    /** The output received before the root shell started, for error messages. */
    String pending() {
        return pending.toString(StandardCharsets.UTF_8);
    }

    void feed(byte[] bytes) {
        for (byte one : bytes) {
            if (over) {
                return;
            }
            if (one == '\n') {
                lineEnds(1);
            } else {
                pending.write(one);
                if (!mark.isEmpty() && pending.size() >= LONGEST_LINE) {
                    lineEnds(0);
                }
            }
        }
    }

    private void lineEnds(int separator) {
        var text = pending.toString(StandardCharsets.UTF_8);
        offset += pending.size() + separator;
        pending.reset();
        if (!ready) {
            ready = text.equals(RemoteBash.READY);
        } else if (mark.isEmpty()) {
            status(text.split(" "));
        } else {
            output(text);
        }
    }

    private void status(String[] words) {
        switch (words[0]) {
            case "secrets" -> events.secretsWanted();
            case "fenced" -> {
                over = true;
                events.fenced(words[1]);
            }
            case "stopping" -> {
                over = true;
                events.stopping();
            }
            case "follow", "recorded" -> {
                offset = Long.parseLong(words[2]);
                mark = MARK_BEGINS + words[3] + " ";
                events.follows(Integer.parseInt(words[1]), offset, words[0].equals("recorded"));
            }
            default ->
                throw new IllegalStateException("unexpected status from the job script: " + String.join(" ", words));
        }
    }

    private void output(String text) {
        int end = text.indexOf(mark);
        if (end < 0) {
            events.line(TerminalText.plain(text), offset);
            return;
        }
        if (end > 0) {
            events.line(TerminalText.plain(text.substring(0, end)), offset);
        }
        over = true;
        var words = text.substring(end + mark.length()).split(" ");
        events.ended(new End(words[0], Long.parseLong(words[1]), Long.parseLong(words[2]), words[3]));
    }
}
