package dev.kubeone.manifests.schema;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/** Suggests corrections for misspelled words. */
public final class Suggestions {
    /** Longer words are unlikely to be typos and are expensive to compare. */
    private static final int LONGEST = 40;

    private Suggestions() {}

    /** Returns the closest of {@code words} if it is close enough to be a typo. */
    public static Optional<String> to(String word, Collection<String> words) {
        if (word.length() > LONGEST) {
            return Optional.empty();
        }
        int allowed = Math.max(1, word.length() / 3);
        return words.stream()
                .filter(candidate -> distance(word, candidate) <= allowed)
                .min(Comparator.<String>comparingInt(candidate -> distance(word, candidate))
                        .thenComparing(Comparator.naturalOrder()));
    }

    public static String didYouMean(String word) {
        return "Did you mean " + word + "?";
    }

    /** Returns the case-insensitive edit distance, counting insertions, deletions, substitutions and transpositions. */
    static int distance(String one, String other) {
        return new DamerauLevenshteinDistance().apply(one.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT));
    }
}
