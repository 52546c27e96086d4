package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.fleet.ClusterProgress.State;
import dev.kubeone.model.messages.RunNotice;
import dev.kubeone.model.run.RunState;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Sends a notification when a rollout stops for an operator or ends incomplete. Its runs send their own. */
final class FleetNotifier {
    private final FleetRecord fleet;
    private final boolean silent;
    private final List<Promise<?>> pending = new ArrayList<>();
    private String notified = "";

    FleetNotifier(FleetRecord fleet) {
        this.fleet = fleet;
        // Histories of older versions have no notifications.
        this.silent =
                fleet.request().planOnly() || Workflow.getVersion("rollouts-notify", Workflow.DEFAULT_VERSION, 1) != 1;
    }

    /** Call whenever the rollout's state changes. */
    void changed() {
        var moment = momentOfWaiting();
        if (!moment.isEmpty() && !moment.equals(notified)) {
            var command = fleet.halted() ? "watch" : "approve";
            send(
                    RunNotice.WAITING,
                    fleet.waitingFor()
                            + firstFailure().map(why -> " (" + why + ")").orElse(""),
                    command);
        }
        notified = moment;
    }

    /** Call when the rollout has cancelled itself. */
    void stopped(String why) {
        send(RunNotice.ENDED, "no more clusters will start, because " + why, "watch");
    }

    /** Call once, after the rollout has finished. */
    void end() {
        if (fleet.phase() == RunState.DONE_IN_PART) {
            var left = fleet.members().stream()
                    .filter(member -> member.state() != State.DONE)
                    .toList();
            send(RunNotice.ENDED, "failed or skipped: " + FleetRecord.names(left), "watch");
        }
        pending.forEach(Promise::get);
    }

    /** Empty for the approval of the plans, for which the requester is present. */
    private String momentOfWaiting() {
        return switch (fleet.state()) {
            case AWAITING_APPROVAL -> fleet.awaitedWave();
            case NEEDS_ATTENTION ->
                fleet.halted() ? "halted in " + fleet.current().name() : "";
            default -> "";
        };
    }

    private Optional<String> firstFailure() {
        return fleet.failing().stream()
                .findFirst()
                .map(member -> member.progress().detail());
    }

    private void send(String event, String what, String command) {
        if (silent) {
            return;
        }
        var request = fleet.request();
        var notice = new RunNotice(
                event,
                fleet.failing().stream().findFirst().map(FleetMember::name).orElse(""),
                request.kind(),
                Workflow.getInfo().getRunId(),
                fleet.state().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                what,
                "kubeone-client fleet " + command + " " + request.name(),
                List.of(),
                request.name());
        pending.add(NoticeWorkflowImpl.startChild(request.name(), notice));
    }
}
