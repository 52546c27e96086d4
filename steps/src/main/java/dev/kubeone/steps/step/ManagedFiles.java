package dev.kubeone.steps.step;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.plan.HostView;
import java.util.Optional;

/** Compares files on a host with their desired content. */
public final class ManagedFiles {
    public static final String HEADER = "# Written by kubeone; changes are undone.\n";

    /** What {@code observe/host.sh} reports instead of a digest. */
    private static final String OTHER_SECRET = "other-secret";

    private ManagedFiles() {}

    /** Whether the value behind a secret reference has changed since the file was written. The host compares them. */
    public static boolean hasOtherSecret(HostView host, String path) {
        return OTHER_SECRET.equals(host.facts().files().get(path));
    }

    /** Returns the difference, or empty if the file is up to date. Empty content means that the file must not exist. */
    public static Optional<Difference> differing(HostView host, String path, String content) {
        var seen = host.facts().files().get(path);
        if (content.isEmpty()) {
            return seen == null ? Optional.empty() : Optional.of(Difference.unwanted(path));
        }
        return withDigest(host, path, Sha256.hex(content));
    }

    /** Returns the difference, or empty if the file has this SHA-256 digest. */
    public static Optional<Difference> withDigest(HostView host, String path, String digest) {
        var seen = host.facts().files().get(path);
        if (seen == null) {
            return Optional.of(Difference.missing(path));
        }
        if (hasOtherSecret(host, path)) {
            return Optional.of(Difference.because(path + " needs the current value of its secret"));
        }
        return seen.equals(digest) ? Optional.empty() : Optional.of(Difference.content(path, seen, digest));
    }
}
