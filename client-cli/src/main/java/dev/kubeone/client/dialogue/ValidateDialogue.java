package dev.kubeone.client.dialogue;

import dev.kubeone.client.manifest.ManifestSource;
import dev.kubeone.manifests.gaps.Gaps;
import dev.kubeone.manifests.reading.Problem;
import dev.kubeone.manifests.reading.ReadResult;
import dev.kubeone.manifests.terraform.TerraformFile;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.MissingPodNetwork;
import dev.kubeone.model.manifest.ReleaseSupport;
import dev.kubeone.model.plan.Count;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Validates a manifest and the files that are submitted with it. */
public final class ValidateDialogue {
    private final Screen screen;

    /** The JSON and YAML form of the result. */
    public record ValidationDocument(String file, boolean valid, List<Problem> problems, List<String> warnings) {
        public ValidationDocument {
            problems = List.copyOf(problems);
            warnings = List.copyOf(warnings);
        }
    }

    public ValidateDialogue(Screen screen) {
        this.screen = screen;
    }

    public int run(String file, TerraformFile terraform, Map<String, String> credentials) {
        var directory = screen.around().directory();
        var reading = ManifestSource.of(file, directory)
                .over(terraform)
                .with(credentials)
                .read();
        var good = reading.problems().isEmpty();

        var document = new ValidationDocument(file, good, reading.problems(), warnings(file, reading));
        screen.answer(document, lines(document));
        return good ? 0 : FailureKind.MANIFEST.exitCode();
    }

    /** Includes the warnings that a plan would show for unsupported fields. */
    private List<String> warnings(String file, ReadResult reading) {
        var warnings = new ArrayList<>(reading.warnings());
        if (reading.good()) {
            Gaps.askedBy(reading.manifest()).forEach(gap -> warnings.add(file + ": " + gap.sentence()));
            MissingPodNetwork.warning(reading.manifest()).ifPresent(warning -> warnings.add(file + ": " + warning));
            ReleaseSupport.warnings(reading.manifest(), screen.around().clock())
                    .forEach(warning -> warnings.add(file + ": " + warning));
        }
        return warnings;
    }

    private List<String> lines(ValidationDocument document) {
        var lines = new ArrayList<String>();
        document.problems().forEach(problem -> lines.add(screen.ink().bad("problem: ") + problem.text()));
        document.warnings().forEach(warning -> lines.add(screen.ink().attention("warning: ") + warning));
        lines.add(
                document.valid()
                        ? document.file() + " is valid"
                        : document.file() + " has "
                                + Count.of(document.problems().size(), "problem"));
        return lines;
    }
}
