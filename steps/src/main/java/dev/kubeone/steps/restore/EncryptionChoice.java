package dev.kubeone.steps.restore;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The encryption configuration with which the restored data is read. The current one stays if it can read the data.
 *
 * @param enabled whether the API server on the hosts has an encryption configuration
 * @param source {@link #CURRENT}, {@link #BACKUP}, or the name of a retired file on a control plane
 * @param missing the keys that a bare snapshot needs, if no configuration has them
 * @param readsPlain whether the chosen configuration can read unencrypted Secrets
 * @param writesPlain whether it leaves new Secrets unencrypted
 */
public record EncryptionChoice(
        boolean enabled, String source, Set<String> missing, boolean readsPlain, boolean writesPlain) {
    public static final String CURRENT = "current";
    public static final String BACKUP = "backup";
    public static final EncryptionChoice DISABLED = new EncryptionChoice(false, BACKUP, Set.of(), true, false);

    private static final Pattern RETIRED = Pattern.compile("encryption-until-(\\d{1,15})\\.yaml");

    /**
     * @param current the file of each control plane; they differ during an interrupted rotation
     * @param needed the keys that the snapshot's values name
     */
    static EncryptionChoice ofArchive(List<EncryptionFile> current, EncryptionFile archived, Set<String> needed) {
        return unlessCurrent(current, BACKUP, archived, needed);
    }

    /** For a backup without a configuration. The one that was in use is the first that was retired afterward, if any. */
    static EncryptionChoice ofSnapshot(
            List<EncryptionFile> current, Map<String, EncryptionFile> retired, Set<String> needed, long takenAtMs) {
        var inCurrent = current.stream().allMatch(file -> file.keys().keySet().containsAll(needed));
        return retired.entrySet().stream()
                .filter(file ->
                        !needed.isEmpty() && file.getValue().keys().keySet().containsAll(needed))
                .filter(file -> !inCurrent || retiredAtMs(file.getKey()) >= takenAtMs)
                .min(Comparator.comparing(
                                (Map.Entry<String, EncryptionFile> file) -> retiredAtMs(file.getKey()) < takenAtMs)
                        .thenComparing(Map.Entry::getKey))
                .map(file -> unlessCurrent(current, file.getKey(), file.getValue(), needed))
                .orElseGet(() -> using(CURRENT, current.get(0), inCurrent ? Set.of() : needed));
    }

    private static long retiredAtMs(String name) {
        var time = RETIRED.matcher(name);
        return time.matches() ? Long.parseLong(time.group(1)) * 1000 : 0;
    }

    private static EncryptionChoice unlessCurrent(
            List<EncryptionFile> current, String source, EncryptionFile then, Set<String> needed) {
        return current.stream()
                        .allMatch(file -> file.replaces(then, needed) && (file.readsPlain() || !then.readsPlain()))
                ? using(CURRENT, current.get(0), Set.of())
                : using(source, then, Set.of());
    }

    private static EncryptionChoice using(String source, EncryptionFile file, Set<String> missing) {
        return new EncryptionChoice(true, source, missing, file.readsPlain(), file.writesPlain());
    }

    boolean replaced() {
        return enabled && !source.equals(CURRENT);
    }
}
