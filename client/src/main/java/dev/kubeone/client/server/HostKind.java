package dev.kubeone.client.server;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.contract.Names;

/** Selects real or simulated hosts. Requests are routed only to workers of the selected kind. */
public enum HostKind {
    REAL("real"),
    SIMULATED("simulated");

    private final String word;

    HostKind(String word) {
        this.word = word;
    }

    /** @throws OperatorException of kind USAGE if {@code KUBEONE_HOSTS} has an invalid value */
    public static HostKind of(ConsoleContext console) {
        return switch (console.environment("KUBEONE_HOSTS")) {
            case "", "real" -> REAL;
            case "simulated" -> SIMULATED;
            default ->
                throw FailureKind.USAGE.error(
                        "find the worker",
                        "KUBEONE_HOSTS",
                        "invalid value \"" + console.environment("KUBEONE_HOSTS") + "\"",
                        "set it to real (the default) or simulated");
        };
    }

    static HostKind ofQueue(String queue) {
        return Names.sameHosts(queue, SIMULATED.queue()) ? SIMULATED : REAL;
    }

    /** "real" or "simulated". */
    public String word() {
        return word;
    }

    /** The queue that workers of this kind serve. */
    public String queue() {
        return Names.taskQueue(this == SIMULATED);
    }
}
