package dev.kubeone.manifests.migration;

import dev.kubeone.manifests.migration.MigrationNote.Kind;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tracks a value through the notes of a migration. Applied in order, the notes must give the new location of every
 * value in the old manifest.
 *
 * @param path the expected path pattern, or "" if the value was dropped
 * @param said whether a note refers to this value or to a block that contains it
 */
record FollowedValue(String path, boolean said) {
    private static final Pattern MOVED = Pattern.compile("(?:each item )?is now ([A-Za-z]+[A-Za-z0-9_.\\[\\]{}]*)");

    static FollowedValue of(String path, List<MigrationNote> notes) {
        FollowedValue value = new FollowedValue(path, false);
        for (MigrationNote note : notes) {
            if (isOrIsUnder(value.path(), note.path())) {
                value = value.after(note);
            }
        }
        return value;
    }

    private FollowedValue after(MigrationNote note) {
        if (note.kind() == Kind.LOST) {
            return new FollowedValue("", true);
        }
        Matcher moved = MOVED.matcher(note.message());
        if (note.kind() == Kind.CHECK || !moved.matches()) {
            return new FollowedValue(
                    path, said || (note.kind() == Kind.CHANGED && note.path().equals(path)));
        }
        String below = path.substring(note.path().length());
        boolean item = moved.group(1).contains("[]") && below.startsWith("[]");
        return new FollowedValue(moved.group(1) + (item ? below.substring(2) : below), said);
    }

    private static boolean isOrIsUnder(String path, String above) {
        return path.equals(above) || path.startsWith(above + ".") || path.startsWith(above + "[");
    }
}
