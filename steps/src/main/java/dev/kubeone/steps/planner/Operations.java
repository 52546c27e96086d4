package dev.kubeone.steps.planner;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.addons.DeployMetricsServer;
import dev.kubeone.steps.backup.SnapshotEtcd;
import dev.kubeone.steps.hooks.DrainHooks;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.adopt.AdoptOperation;
import dev.kubeone.steps.operation.apply.ApplyOperation;
import dev.kubeone.steps.operation.install.InstallOperation;
import dev.kubeone.steps.operation.patch.PatchOperation;
import dev.kubeone.steps.operation.reboot.RebootOperation;
import dev.kubeone.steps.operation.reconcile.ReconcileOperation;
import dev.kubeone.steps.operation.recover.RecoverOperation;
import dev.kubeone.steps.operation.renew.RenewOperation;
import dev.kubeone.steps.operation.reset.ResetOperation;
import dev.kubeone.steps.operation.restore.RestoreOperation;
import dev.kubeone.steps.operation.rotate.RotateOperation;
import dev.kubeone.steps.operation.upgrade.UpgradeOperation;
import dev.kubeone.steps.step.Step;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up operations by run kind and steps by name. */
public final class Operations {
    private static final Map<String, Step<?>> STEPS =
            known().collect(Collectors.toUnmodifiableMap(Step::name, Function.identity(), (one, same) -> one));

    private Operations() {}

    public static Operation of(RunKind kind) {
        return switch (kind) {
            case INSTALL -> new InstallOperation();
            case UPGRADE -> new UpgradeOperation();
            case RECONCILE -> new ReconcileOperation();
            case RESET -> new ResetOperation();
            case APPLY -> new ApplyOperation();
            case ADOPT -> new AdoptOperation();
            case RESTORE -> new RestoreOperation();
            case RECOVER -> new RecoverOperation();
            case RENEW -> new RenewOperation();
            case ROTATE -> new RotateOperation();
            case PATCH -> new PatchOperation();
            case REBOOT -> new RebootOperation();
        };
    }

    /** Every step of every phase, and the hooks. A step can appear more than once. */
    public static Stream<Step<?>> steps() {
        var ofPhases = Arrays.stream(RunKind.values()).flatMap(kind -> of(kind).phases().steps().stream());
        return Stream.concat(ofPhases, DrainHooks.steps());
    }

    /** Returns {@link #steps}, and those that appear only in plans of older versions. */
    public static Stream<Step<?>> known() {
        return Stream.concat(steps(), Stream.of(new DeployMetricsServer(), new SnapshotEtcd()));
    }

    /** @throws OperatorException of kind USAGE if the step is unknown because a different version created the plan */
    public static Step<?> step(String name) {
        var step = STEPS.get(name);
        if (step == null) {
            throw new OperatorException(
                    FailureKind.USAGE,
                    "run step " + name,
                    "",
                    "the step is unknown to this worker because the plan was created by a different version",
                    "run a worker of that version, or cancel and start again");
        }
        return step;
    }
}
