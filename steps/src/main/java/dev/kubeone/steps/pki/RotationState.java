package dev.kubeone.steps.pki;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** How far a rotation is, in the order in which states are recorded. The lowercase names are stored on hosts. */
public enum RotationState {
    TRUSTING("is in its trust phase"),
    TRUSTED("has completed its trust phase"),
    SWITCHING("is in its switch phase"),
    SWITCHED("has completed its switch phase"),
    DROPPING("is in its drop phase"),
    /** A rollback is switching back to the old credential. */
    REVERTING("is being rolled back"),
    /** A rollback is removing the new credential. */
    DISCARDING("is being rolled back");

    private final String text;

    RotationState(String text) {
        this.text = text;
    }

    String text() {
        return text;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether hosts may differ, because a run has not finished the phase. */
    public boolean interrupted() {
        return this != TRUSTED && this != SWITCHED;
    }

    public boolean rollsBack() {
        return this == REVERTING || this == DISCARDING;
    }

    static Optional<RotationState> of(String word) {
        return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst();
    }
}
