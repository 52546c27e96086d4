package dev.kubeone.steps.kubernetes;

import java.util.List;
import java.util.stream.Stream;

/**
 * The result of pruning.
 *
 * @param deleted the number of deleted objects
 * @param kept the objects that were kept for their data, each with its contents
 */
public record Pruned(int deleted, List<String> kept) {
    public static final Pruned NOTHING = new Pruned(0, List.of());

    public Pruned {
        kept = List.copyOf(kept);
    }

    public Pruned plus(Pruned other) {
        return new Pruned(
                deleted + other.deleted,
                Stream.concat(kept.stream(), other.kept.stream()).toList());
    }

    /** The end of a step's message: "; kept Namespace shop with …", or "" if nothing was kept. */
    public String keptSuffix() {
        return kept.isEmpty() ? "" : "; kept " + String.join(", ", kept);
    }
}
