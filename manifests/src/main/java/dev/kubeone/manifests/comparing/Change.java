package dev.kubeone.manifests.comparing;

import dev.kubeone.model.network.Cidr;

/** The type of change to a field. */
enum Change {
    ADDED,
    REMOVED,
    /** A version in the same minor release. */
    PATCH,
    /** A version of the next minor release. */
    NEXT_MINOR,
    /** A version more than one minor release ahead. */
    FAR_AHEAD,
    /** An older version. */
    BACK,
    /** A larger network that contains the previous one. */
    GROWN,
    OTHER;

    static Change of(Mismatch leaf) {
        if (leaf.before().isMissingNode()) {
            return ADDED;
        }
        if (leaf.after().isMissingNode()) {
            return REMOVED;
        }
        if (leaf.pattern().equals("clusterNetwork.podSubnet")
                && Cidr.grows(leaf.before().asText(), leaf.after().asText())) {
            return GROWN;
        }
        return leaf.pattern().equals("versions.kubernetes")
                ? version(numbers(leaf.before().asText()), numbers(leaf.after().asText()))
                : OTHER;
    }

    private static Change version(int[] before, int[] after) {
        if (before[0] == after[0] && before[1] == after[1]) {
            return after[2] > before[2] ? PATCH : BACK;
        }
        boolean ahead = after[0] > before[0] || (after[0] == before[0] && after[1] > before[1]);
        if (!ahead) {
            return BACK;
        }
        return after[0] == before[0] && after[1] == before[1] + 1 ? NEXT_MINOR : FAR_AHEAD;
    }

    // Both manifests are validated, so both versions are stable versions.
    private static int[] numbers(String version) {
        String[] parts = version.split("\\.", -1);
        return new int[] {Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2])};
    }
}
