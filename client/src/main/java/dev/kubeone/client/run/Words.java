package dev.kubeone.client.run;

import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.StepState;
import java.util.Locale;

/** Display names of states, and abbreviated hashes. */
public final class Words {
    private Words() {}

    /** Abbreviates a digest for display. */
    public static String shortHash(String hash) {
        return hash.length() > 12 ? hash.substring(0, 12) : hash;
    }

    public static String of(RunState state) {
        return switch (state) {
            case OBSERVING -> "observing hosts";
            case DRIFT_FOUND -> "drift found";
            case AWAITING_APPROVAL -> "waiting for approval";
            default -> lower(state.name());
        };
    }

    public static String of(StepState state) {
        return lower(state.name());
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
