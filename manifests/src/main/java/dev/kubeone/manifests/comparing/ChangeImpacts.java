package dev.kubeone.manifests.comparing;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.catalog.resources.Resource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The change impacts defined in {@code meanings.yaml}. */
final class ChangeImpacts {
    private static final ChangeImpact UNKNOWN = new ChangeImpact(
            "",
            null,
            Effect.OBJECTS,
            "The impact of this change is not documented. Run a plan to see the resulting steps.");

    private final List<ChangeImpact> meanings;

    private ChangeImpacts(List<ChangeImpact> meanings) {
        this.meanings = List.copyOf(meanings);
    }

    static ChangeImpacts bundled() {
        return Bundled.MEANINGS;
    }

    /** Returns the impact with the longest matching path, preferring one that is specific to this change. */
    ChangeImpact of(String pattern, Change change) {
        return find(pattern, change).orElse(UNKNOWN);
    }

    Optional<ChangeImpact> find(String pattern, Change change) {
        return meanings.stream()
                .filter(meaning -> meaning.isOf(pattern, change))
                .max(Comparator.comparingInt(
                                (ChangeImpact meaning) -> meaning.path().length())
                        .thenComparing(meaning -> meaning.change() != null));
    }

    /** Loaded lazily on first use. */
    private static final class Bundled {
        static final ChangeImpacts MEANINGS = read();

        private static ChangeImpacts read() {
            return new ChangeImpacts(new Resource(ChangeImpacts.class, "meanings.yaml")
                    .read(text -> List.of(new YAMLMapper().readValue(text, ChangeImpact[].class))));
        }
    }
}
