package dev.kubeone.steps.updates;

import dev.kubeone.hosts.HostException;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Reboots a host and waits for it. The host records its boot ID first, so that no retry reboots it a second time. */
@Does("reboot the host")
public final class RebootHost implements ScriptStep<RebootHost.Inputs> {
    /** For the handover, and the script's own limit on the shutdown. */
    private static final int SHUTDOWN_SECONDS = 900;

    /** sshd penalizes a source of many refused logins. */
    private static final Duration BETWEEN_LOGINS = Duration.ofSeconds(3);

    /** sshd refuses users other than root while a host shuts down or boots. */
    private static final Set<HostException.Kind> AWAY = Set.of(
            HostException.Kind.UNREACHABLE, HostException.Kind.AUTHENTICATION_REJECTED, HostException.Kind.NO_SUDO);

    /** @param returnMinutes how long the host may be away */
    public record Inputs(
            String request, boolean ifRequired, boolean controlPlane, int endpointPort, int returnMinutes) {}

    /** @param ifRequired whether the host decides when the step runs, after its updates are installed */
    public Optional<PlannedStep> planned(
            ClusterView view, HostView host, String request, boolean ifRequired, String why) {
        var minutes = view.manifest().upgrade().rebootMinutes();
        return Need.of(this, host, why)
                .inputs(new Inputs(
                        request,
                        ifRequired,
                        host.controlPlane(),
                        view.manifest().apiEndpoint().port(),
                        minutes))
                .timeoutSeconds(minutes * 60 + SHUTDOWN_SECONDS)
                .attempts(1)
                .mayInterrupt()
                .planned();
    }

    @Override
    public Script script(String variant) {
        return UpdatesCheck.withRebootReasons(Script.of(getClass()))
                .with(
                        "updates/boot.sh",
                        "updates/boot-files.sh",
                        "etcd/etcd.sh",
                        "etcd/leadership.sh",
                        "kubelet/respawn.sh",
                        "balancer/built-in.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var time = context.progress().time();
        Instant deadline = null;
        while (true) {
            try {
                var result = context.runJob(script(""), inputs);
                return result.changed() ? result : new StepResult(false, "no reboot is required", result.hostMs());
            } catch (HostException e) {
                if (!AWAY.contains(e.kind()) || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                if (deadline == null) {
                    deadline = time.now().plus(Duration.ofMinutes(inputs.returnMinutes()));
                    context.progress().line("waiting for the host to return by " + StepTime.text(deadline));
                } else if (time.now().isAfter(deadline)) {
                    throw absent(inputs, e);
                }
                time.pause(BETWEEN_LOGINS);
            }
        }
    }

    private OperatorException absent(Inputs inputs, HostException last) {
        return FailureKind.HOST_UNREACHABLE.error(
                title(),
                "",
                "the host has not returned from its reboot within " + Count.of(inputs.returnMinutes(), "minute")
                        + " (upgrade.rebootMinutes): "
                        + HostFailures.of(title(), last).why(),
                "check its console and start it, then retry; a retry does not reboot it again");
    }
}
