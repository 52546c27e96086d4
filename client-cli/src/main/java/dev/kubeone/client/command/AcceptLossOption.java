package dev.kubeone.client.command;

import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.Loss;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** The flag of the commands whose plan a loss can block. */
final class AcceptLossOption {
    @Option(
            names = "--accept-loss",
            split = ",",
            paramLabel = "KIND",
            description =
                    "Do not block the plan for this kind of loss: settings that the manifest lacks, local volumes of removed "
                            + "hosts, newer versions of components, the changes of a later manifest, or an earlier cluster of the same name. One or more of: ${COMPLETION-CANDIDATES}.")
    private List<Loss> kinds = new ArrayList<>();

    /** A request without the flag has no such field. */
    RunOptions addTo(RunOptions options) {
        return kinds.isEmpty() ? options : options.and(new Loss.Accepted(Set.copyOf(kinds)));
    }
}
