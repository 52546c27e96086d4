package dev.kubeone.manifests.migration;

/**
 * A note for the user about a change made by a migration.
 *
 * @param version the source version
 * @param line the 1-based line of the value in the original text
 * @param column the 1-based column
 * @param path the path pattern in the source version
 * @param message a description of the change, without a trailing period
 */
public record MigrationNote(Kind kind, ManifestVersion version, int line, int column, String path, String message) {

    /** The category of a note. */
    public enum Kind {
        /** The value was converted to an equivalent form. */
        CHANGED("changed"),
        /** The value could not be migrated. */
        LOST("not carried over"),
        /** The value is unchanged but should be reviewed. */
        CHECK("review");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    /** Formats the note as one line. */
    public String text() {
        return line + ":" + column + ": " + kind.title() + ": " + (path.isEmpty() ? "" : path + ": ") + message;
    }
}
