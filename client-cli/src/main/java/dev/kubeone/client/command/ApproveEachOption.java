package dev.kubeone.client.command;

import dev.kubeone.model.plan.ApproveEach;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The {@code --approve-each} flag, which selects the parts of a run that require separate approval. */
final class ApproveEachOption extends CommandPart {
    @Option(
            names = "--approve-each",
            split = ",",
            paramLabel = "WHAT",
            description = "Wait for 'kubeone-client approve' before each control-plane host, each batch, or both. "
                    + "Values: control-plane, batch, none (default); separate with commas.")
    private List<String> approveEach = List.of();

    List<ApproveEach> each() {
        return approveEach.stream().flatMap(this::each).distinct().sorted().toList();
    }

    private Stream<ApproveEach> each(String word) {
        return switch (word) {
            case "control-plane" -> Stream.of(ApproveEach.CONTROL_PLANE);
            case "batch" -> Stream.of(ApproveEach.BATCH);
            case "none" -> Stream.empty();
            default -> throw invalid("--approve-each must be control-plane, batch or none, not '" + word + "'");
        };
    }
}
