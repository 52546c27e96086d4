package dev.kubeone.manifests.gaps;

/**
 * A manifest field or block that is accepted but not implemented.
 *
 * @param path the path pattern, such as {@code features.eventRateLimit}
 * @param effect the effect on a plan that uses the field
 * @param reason why it is not implemented
 * @param instead the actual behavior, or a workaround
 */
public record Gap(String path, Effect effect, String reason, String instead) {

    /** The effect of a gap on a plan. */
    public enum Effect {
        /** The plan must not run, because the cluster would be broken or less secure than requested. */
        blocks,
        /** The plan runs with a warning. */
        warns
    }

    /** Returns whether this gap includes the field with this path pattern. */
    public boolean covers(String pattern) {
        if (!pattern.startsWith(path)) {
            return false;
        }
        String rest = pattern.substring(path.length());
        return rest.isEmpty() || ".[{".indexOf(rest.charAt(0)) >= 0;
    }

    /** Returns the message for a plan, with the path, reason and alternative. */
    public String sentence() {
        return path.replace("[]", "").replace("{}", "") + " " + explanation();
    }

    /** Returns the message without the path. */
    public String explanation() {
        return "is not implemented in this version: " + reason + " → " + instead;
    }
}
