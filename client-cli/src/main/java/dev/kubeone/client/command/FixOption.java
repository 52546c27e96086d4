package dev.kubeone.client.command;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.plan.DriftKind;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The {@code --fix} flag, which selects the kinds of drift to repair. */
final class FixOption {
    private static final String ALL = "all";
    private static final String NONE = "none";

    @Option(
            names = "--fix",
            paramLabel = "KINDS",
            description = "Comma-separated kinds of drift to repair: os, repositories, containerd, packages, files, "
                    + "labels, addons, machines, certificates; or all or none. Other drift is only reported.")
    private String kinds = "";

    boolean given() {
        return !kinds.isEmpty();
    }

    /** @throws OperatorException of kind USAGE if a kind is unknown or cannot be repaired */
    Set<DriftKind> kinds(String otherwise) {
        var text = kinds.isEmpty() ? otherwise : kinds;
        if (text.equals(NONE)) {
            return Set.of();
        }
        if (text.equals(ALL)) {
            return all();
        }
        var found = EnumSet.noneOf(DriftKind.class);
        for (var word : text.split(",")) {
            found.add(DriftKind.of(word.strip()).filter(DriftKind::fixable).orElseThrow(() -> unknown(word)));
        }
        return found;
    }

    static Set<DriftKind> all() {
        return Arrays.stream(DriftKind.values())
                .filter(DriftKind::fixable)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static OperatorException unknown(String word) {
        return FailureKind.USAGE.error(
                "read --fix",
                "",
                "\"" + word + "\" is not a repairable kind of drift",
                "use all, none, or one or more of " + DriftKind.fixableNames());
    }
}
