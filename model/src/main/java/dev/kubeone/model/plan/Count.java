package dev.kubeone.model.plan;

/** Formats a count with a singular or plural noun. */
public final class Count {
    private Count() {}

    /** "1 step", "2 steps". */
    public static String of(long number, String what) {
        return number + " " + what + (number == 1 ? "" : "s");
    }
}
