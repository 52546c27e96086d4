package dev.kubeone.activities.kubernetes.addons;

import java.util.regex.Pattern;

/** Classifies the errors of Helm's library, which reports them as text only. */
final class HelmErrors {
    /** Network errors, overloaded servers and races with other clients, in the words of Go, Kubernetes and registries. */
    private static final Pattern TRANSIENT = Pattern.compile(
            "cluster unreachable|connection (refused|reset|lost)|broken pipe|\\bEOF\\b|i/o timeout|handshake timeout"
                    + "|Client\\.Timeout|no route to host|network is unreachable|server misbehaving|temporary failure"
                    + "|http2:|closed network connection|context canceled|etcdserver:|failed calling webhook"
                    + "|currently unable to handle|unable to return a response|too ?many ?requests|QPS exceeded"
                    + "|internal server error|bad gateway|service unavailable|gateway time-?out"
                    + "|another operation|release: already exists|name that is still in use|object has been modified"
                    + "|being terminated|object is being deleted",
            Pattern.CASE_INSENSITIVE);

    /** A template may end with "unexpected EOF", or fail with any text. */
    private static final Pattern TEMPLATE = Pattern.compile("(parse|execution) error (at|in|on)");

    private static final Pattern TIMEOUT = Pattern.compile(
            "(client rate limiter Wait returned an error: )?(rate: Wait\\(n=1\\) would exceed context deadline"
                    + "|context deadline exceeded)|timed out waiting for the condition");

    private HelmErrors() {}

    /** Whether the cause of an error may go away by itself. */
    static boolean isTransient(String message) {
        return TRANSIENT.matcher(message).find() && !TEMPLATE.matcher(message).find();
    }

    static boolean isTimeout(String message) {
        return TIMEOUT.matcher(message).find();
    }

    /** On one line, and with Go's wording of a timeout replaced. */
    static String readable(String message) {
        var line = message.replaceAll("\\s+", " ")
                .replace("1 error occurred: * ", "")
                .strip();
        return TIMEOUT.matcher(line).replaceAll("timed out");
    }
}
