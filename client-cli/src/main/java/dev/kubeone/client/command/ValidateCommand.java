package dev.kubeone.client.command;

import dev.kubeone.manifests.gaps.Gaps;
import dev.kubeone.manifests.reading.ManifestProblem;
import dev.kubeone.manifests.reading.ReadResult;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.MissingPodNetwork;
import dev.kubeone.model.manifest.ReleaseSupport;
import dev.kubeone.model.plan.Count;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "validate",
        description = {"Validate a manifest and report all errors.", "Does not contact any server or host."},
        footer = {"", "Example:", "  kubeone-client validate -m kubeone.yaml"})
final class ValidateCommand extends Subcommand {
    @Mixin
    private ManifestOption manifest;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        var file = manifest.file();
        var reading = manifest.source().read();
        var good = reading.problems().isEmpty();

        var document = new ValidationDocument(file, good, reading.problems(), warnings(file, reading));
        output.screen().answer(document, lines(document));
        return good ? 0 : FailureKind.MANIFEST.exitCode();
    }

    /** The JSON and YAML form of the result. */
    record ValidationDocument(String file, boolean valid, List<ManifestProblem> problems, List<String> warnings) {
        ValidationDocument {
            problems = List.copyOf(problems);
            warnings = List.copyOf(warnings);
        }
    }

    /** Includes the warnings that a plan would show for unsupported fields. */
    private List<String> warnings(String file, ReadResult reading) {
        var warnings = new ArrayList<>(reading.warnings());
        if (reading.good()) {
            Gaps.askedBy(reading.manifest()).forEach(gap -> warnings.add(file + ": " + gap.sentence()));
            MissingPodNetwork.warning(reading.manifest()).ifPresent(warning -> warnings.add(file + ": " + warning));
            ReleaseSupport.warnings(reading.manifest(), console().clock())
                    .forEach(warning -> warnings.add(file + ": " + warning));
        }
        return warnings;
    }

    private List<String> lines(ValidationDocument document) {
        var lines = new ArrayList<String>();
        document.problems().forEach(problem -> lines.add(output.screen().ink().bad("problem: ") + problem.text()));
        if (document.problems().stream().anyMatch(problem -> problem.text().endsWith("got \"KubeOneFleet\""))) {
            lines.add("To check a fleet file, run: kubeone-client fleet validate -f FILE");
        }
        document.warnings().forEach(warning -> lines.add(output.screen().ink().attention("warning: ") + warning));
        lines.add(
                document.valid()
                        ? document.file() + " is valid"
                        : document.file() + " has "
                                + Count.of(document.problems().size(), "problem"));
        return lines;
    }
}
