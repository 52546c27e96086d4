package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Plan;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the failure that a run finishes with. */
final class Outcome {
    private static final int NAMED = 5;
    private static final String VERIFY = "verify the cluster after the last step";

    private Outcome() {}

    static Failure refused(Plan plan) {
        var first = plan.blockers().get(0);
        var more = plan.blockers().size() - 1;
        return new Failure(
                kind(plan),
                "check the plan's preconditions",
                first.where(),
                first.why() + (more == 0 ? "" : " (and " + more + " more in the plan)"),
                first.next());
    }

    /** Returns the kind that all blockers share, or REFUSED_BY_GUARD if they differ. */
    private static FailureKind kind(Plan plan) {
        var kinds = plan.blockers().stream().map(Blocker::kind).distinct().toList();
        return kinds.size() == 1 ? kinds.get(0) : FailureKind.REFUSED_BY_GUARD;
    }

    /** For a run that has lost the race for the lock every time. */
    static Plan withLockRefused(Plan plan) {
        var blocker = new Blocker(
                "ClusterLocked",
                "",
                "other runs took the lock of " + plan.cluster() + " while this one was planning",
                "run the command again",
                FailureKind.HELD_BY_ANOTHER_RUN);
        return plan.toBuilder().blockers(List.of(blocker)).build();
    }

    static Failure unforeseen(Plan plan, String problem) {
        return new Failure(
                FailureKind.UNFORESEEN,
                "read the plan of " + plan.cluster(),
                "",
                problem,
                "this is a bug; please report it");
    }

    static Failure found(Plan plan) {
        var first = plan.findings().get(0);
        var more = plan.findings().size() - 1;
        return new Failure(
                FailureKind.DRIFT,
                "compare the cluster with its manifest",
                first.host(),
                first.what() + (more == 0 ? "" : " (and " + more + " more)"),
                "to list all findings, run: kubeone-client drift " + plan.cluster());
    }

    /** @param quarantined the quarantined workers and their failures */
    static Failure left(Plan left, FailureKind kind, Map<String, Failure> quarantined) {
        var named = Stream.concat(quarantined(quarantined), stillDiffers(left)).collect(Collectors.joining("; "));
        return new Failure(kind, VERIFY, "", named, "run the same command again");
    }

    /** For a run whose remaining steps have all just succeeded. Repeating it would not help. */
    static Failure withoutEffect(Plan left) {
        return new Failure(
                FailureKind.RUNTIME,
                VERIFY,
                "",
                stillDiffers(left).collect(Collectors.joining()),
                "these steps succeeded without that effect, so check what overrides or reverts their changes;"
                        + " to collect the logs, run: kubeone-client support-bundle -m FILE");
    }

    private static Stream<String> quarantined(Map<String, Failure> quarantined) {
        return quarantined.isEmpty()
                ? Stream.of()
                : Stream.of(quarantined.entrySet().stream()
                        .map(host -> host.getKey() + " (" + host.getValue().why() + ")")
                        .collect(Collectors.joining(", ", "quarantined: ", "")));
    }

    private static Stream<String> stillDiffers(Plan left) {
        var texts = Stream.concat(
                        left.blockers().stream().map(Blocker::sentence),
                        left.steps().map(step -> step.host() + ": " + step.title() + " (" + step.reason() + ")"))
                .toList();
        if (texts.isEmpty()) {
            return Stream.of();
        }
        var named = String.join("; ", texts.subList(0, Math.min(NAMED, texts.size())));
        var what = left.kind().removesCluster()
                ? "the reset is incomplete: "
                : "the cluster still differs from the manifest: ";
        return Stream.of(what + named + (texts.size() > NAMED ? " and " + (texts.size() - NAMED) + " more" : ""));
    }
}
