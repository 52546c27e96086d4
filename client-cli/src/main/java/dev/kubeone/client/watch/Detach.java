package dev.kubeone.client.watch;

import java.io.PrintStream;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/** Handles Ctrl-C without affecting the run. The client prints how to reattach and exits with {@link #EXIT_CODE}. */
public final class Detach {
    /** 128 + SIGINT, by shell convention. */
    public static final int EXIT_CODE = 130;

    private Detach() {}

    /** Runs {@code work}. If the user presses Ctrl-C in the meantime, prints {@code comeBack} and exits. */
    public static <T> T possibleDuring(List<String> comeBack, PrintStream err, Supplier<T> work) {
        var hook = new Thread(
                () -> goAway(comeBack, err, status -> Runtime.getRuntime().halt(status)), "detach");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return work.get();
        } finally {
            forget(hook);
        }
    }

    static void goAway(List<String> comeBack, PrintStream err, IntConsumer halt) {
        err.println();
        comeBack.forEach(err::println);
        err.flush();
        halt.accept(EXIT_CODE);
    }

    private static void forget(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException goingDown) {
            // The shutdown hook is already running and will exit the process.
            Thread.currentThread().interrupt();
        }
    }
}
