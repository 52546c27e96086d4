package dev.kubeone.steps.rotation;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.pki.RotationGoal;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.pki.OpenRotation;
import dev.kubeone.steps.pki.RotationState;
import dev.kubeone.steps.plan.ClusterView;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The phases that one run executes.
 *
 * @param from the state of the open rotation; empty if there is none
 */
public record Route(Credential credential, Optional<RotationState> from, List<Leg> legs) {
    public Route {
        legs = List.copyOf(legs);
    }

    /** A phase, or a half of a rollback. It is repeated completely if it was interrupted. */
    public enum Leg {
        TRUST(RotationState.TRUSTING, KeySet.TRUSTED),
        SWITCH(RotationState.SWITCHING, KeySet.SWITCHED),
        DROP(RotationState.DROPPING, KeySet.NEW),
        REVERT(RotationState.REVERTING, KeySet.TRUSTED),
        DISCARD(RotationState.DISCARDING, KeySet.OLD);

        private final RotationState during;
        private final KeySet keys;

        Leg(RotationState during, KeySet keys) {
            this.during = during;
            this.keys = keys;
        }

        public RotationState during() {
            return during;
        }

        public KeySet keys() {
            return keys;
        }

        /** Whether the other credential starts to sign. Otherwise the accepted credentials change. */
        public boolean switches() {
            return this == SWITCH || this == REVERT;
        }

        public boolean finishes() {
            return this == DROP || this == DISCARD;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static Route of(ClusterView view) {
        var options = view.options(RunKind.RotateOptions.class);
        var state = OpenRotation.of(view)
                .filter(open -> open.credential() == options.credential())
                .map(OpenRotation::state);
        return of(options.credential(), state, options.goal());
    }

    /** Has no legs if the goal was passed or cannot be reached; {@link RotationPossible} blocks the latter. */
    static Route of(Credential credential, Optional<RotationState> state, RotationGoal goal) {
        var ahead = state.map(Route::ahead).orElse(List.of(Leg.TRUST, Leg.SWITCH, Leg.DROP));
        var legs = switch (goal) {
            case NEXT -> ahead.stream().limit(1).toList();
            case TRUST -> ahead.subList(0, ahead.indexOf(Leg.TRUST) + 1);
            case SWITCH -> ahead.subList(0, ahead.indexOf(Leg.SWITCH) + 1);
            case DROP -> ahead;
            case ROLLBACK -> state.map(Route::back).orElse(List.of());
        };
        return new Route(credential, state, legs);
    }

    private static List<Leg> ahead(RotationState state) {
        return switch (state) {
            case TRUSTING -> List.of(Leg.TRUST, Leg.SWITCH, Leg.DROP);
            case TRUSTED, SWITCHING -> List.of(Leg.SWITCH, Leg.DROP);
            case SWITCHED, DROPPING -> List.of(Leg.DROP);
            case REVERTING, DISCARDING -> List.of();
        };
    }

    private static List<Leg> back(RotationState state) {
        return switch (state) {
            case TRUSTING, TRUSTED, DISCARDING -> List.of(Leg.DISCARD);
            case SWITCHING, SWITCHED, REVERTING -> List.of(Leg.REVERT, Leg.DISCARD);
            case DROPPING -> List.of();
        };
    }

    /** "rotate the CAs, phase 1 of 3 (trust)" */
    public String action() {
        var subject = credential == Credential.CA ? "the CAs" : "the " + credential.title();
        if (legs.contains(Leg.DISCARD)) {
            return "roll back the rotation of " + subject;
        }
        if (legs.isEmpty()) {
            return "rotate " + subject;
        }
        var first = List.of(Leg.TRUST, Leg.SWITCH, Leg.DROP).indexOf(legs.get(0)) + 1;
        return "rotate " + subject + ", "
                + (legs.size() == 1 ? "phase " + first : "phases " + first + " to " + (first + legs.size() - 1))
                + " of 3 (" + legs.stream().map(Leg::word).collect(Collectors.joining(", ")) + ")";
    }

    /** The phase that is due after this run; empty if the run ends the rotation or does nothing. */
    public Optional<Leg> following() {
        return legs.stream()
                .reduce((earlier, later) -> later)
                .filter(last -> !last.finishes())
                .map(last -> last == Leg.TRUST ? Leg.SWITCH : Leg.DROP);
    }

    /** Whether an earlier run began the leg, so that hosts may be past it and its preconditions were checked. */
    public boolean resumes(Leg leg) {
        return from.equals(Optional.of(leg.during()));
    }

    /** Returns what must be checked before the leg. A credential that never signed has no dependents. */
    public Optional<Dependents.Before> check(Leg leg) {
        var removesSigner = leg == Leg.DROP || (leg == Leg.DISCARD && legs.contains(Leg.REVERT));
        if (resumes(leg) || credential == Credential.ENCRYPTION_KEY) {
            return Optional.empty();
        }
        if (credential == Credential.SERVICE_ACCOUNT_KEY) {
            return removesSigner ? Optional.of(Dependents.Before.KEY_REMOVAL) : Optional.empty();
        }
        if (leg == Leg.SWITCH) {
            return Optional.of(Dependents.Before.CA_SWITCH);
        }
        return leg == Leg.DROP ? Optional.of(Dependents.Before.CA_REMOVAL) : Optional.empty();
    }

    /** Returns the check that can already be done for the plan. */
    public Optional<Dependents.Before> firstCheck() {
        return legs.stream().findFirst().flatMap(this::check);
    }
}
