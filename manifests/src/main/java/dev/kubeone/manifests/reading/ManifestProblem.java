package dev.kubeone.manifests.reading;

/**
 * An error that makes a manifest invalid.
 *
 * @param file the file name as specified by the operator
 * @param line 1-based
 * @param column 1-based
 * @param path a YAML path such as {@code controlPlane.hosts[0].sshPort}, or "" for the whole file
 * @param message the problem, without a trailing period
 * @param hint the suggested fix, or ""
 */
public record ManifestProblem(String file, int line, int column, String path, String message, String hint) {

    /** Formats the problem in compiler style: {@code kubeone.yaml:12:5: controlPlane.hosts[0].sshPort: expected …}. */
    public String text() {
        return file + ":" + line + ":" + column + ": " + withoutPosition();
    }

    /** Formats the problem for a text that is not in a file. */
    public String withoutPosition() {
        String place = path.isEmpty() ? "" : path + ": ";
        String advice = hint.isEmpty() ? "" : ". " + hint;
        return place + message + advice;
    }
}
