package dev.kubeone.steps.plan;

import dev.kubeone.model.plan.Finding;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Something on a host that keeps it from working as a node.
 *
 * @param id stable and unique on the host, without spaces
 */
public record Fault(String id, Kind kind, Problem problem) {
    public Fault {
        id = id.replace(' ', '-');
    }

    public enum Kind {
        /** A probe failed, so the host is neither healthy nor known to be broken. */
        UNKNOWN,
        /** It may pass by itself, or affect only some pods. */
        PRESENT,
        /** The node cannot run pods until an operator acts. */
        FATAL
    }

    public static Fault of(String id, Problem problem) {
        return new Fault(id, Kind.PRESENT, problem);
    }

    public static Fault unknown(String what, String reason) {
        var why = Problem.unknown(what, reason).why();
        return new Fault(
                Finding.UNCHECKED + what, Kind.UNKNOWN, new Problem(why, "check the host's load, disks and network"));
    }

    /** Joins the causes and the remedies of several faults. */
    public static Problem combined(List<Fault> faults) {
        return new Problem(joined(faults, Problem::why), joined(faults, Problem::next));
    }

    private static String joined(List<Fault> faults, Function<Problem, String> part) {
        return faults.stream().map(Fault::problem).map(part).distinct().collect(Collectors.joining("; "));
    }
}
