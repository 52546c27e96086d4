package dev.kubeone.client.command;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;

/** Reports a KubeOne command or flag that this version lacks, together with its replacement. */
final class Unsupported {
    private Unsupported() {}

    static OperatorException of(String action, String commandOrFlag, String replacement) {
        return FailureKind.USAGE.error(
                action, "", "this version does not support " + commandOrFlag + "; nothing was changed", replacement);
    }
}
