package dev.kubeone.client.dialogue;

import dev.kubeone.client.console.Colors;
import dev.kubeone.client.manifest.ManifestFile;
import dev.kubeone.manifests.comparing.Effect;
import dev.kubeone.manifests.comparing.ManifestDifference;
import dev.kubeone.manifests.comparing.ManifestDifferences;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.Count;
import java.util.ArrayList;
import java.util.List;

/** Shows the differences between two manifests and their effect on a cluster. */
public final class DiffDialogue {
    private final Screen screen;

    /** The JSON and YAML form of the differences. */
    public record DifferencesDocument(boolean possible, List<ManifestDifference> differences) {
        public DifferencesDocument {
            differences = List.copyOf(differences);
        }
    }

    public DiffDialogue(Screen screen) {
        this.screen = screen;
    }

    /**
     * Returns the exit code: 0 if the manifests are equal, {@link ExitCodes#DIFFERENT}, or the code for a refused
     * change.
     */
    public int run(ManifestFile before, ManifestFile after) {
        var differences = ManifestDifferences.between(before.manifest(), after.manifest());
        var possible = differences.stream().noneMatch(difference -> difference.effect() == Effect.IMPOSSIBLE);
        screen.answer(new DifferencesDocument(possible, differences), lines(differences, screen.ink()));
        if (differences.isEmpty()) {
            return 0;
        }
        return possible ? ExitCodes.DIFFERENT : FailureKind.REFUSED_BY_GUARD.exitCode();
    }

    private static List<String> lines(List<ManifestDifference> differences, Colors ink) {
        var lines = new ArrayList<String>();
        for (Effect effect : Effect.values()) {
            var some = differences.stream()
                    .filter(difference -> difference.effect() == effect)
                    .toList();
            if (!some.isEmpty()) {
                var title = effect.title() + ":";
                lines.add(effect == Effect.IMPOSSIBLE ? ink.bad(title) : ink.strong(title));
                some.forEach(difference -> lines.addAll(lines(difference)));
            }
        }
        lines.add(differences.isEmpty() ? "No differences." : Count.of(differences.size(), "difference") + ".");
        return lines;
    }

    private static List<String> lines(ManifestDifference difference) {
        return List.of(
                "  " + difference.path() + ": " + difference.before() + " → " + difference.after(),
                "      " + difference.meaning());
    }
}
