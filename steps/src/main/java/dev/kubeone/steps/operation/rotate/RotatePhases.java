package dev.kubeone.steps.operation.rotate;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.adoption.AdoptionCheck;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.controlplane.CheckComponents;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.machines.ReplaceMachines;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.pki.ApproveServingCertificate;
import dev.kubeone.steps.pki.OpenRotation;
import dev.kubeone.steps.pki.RotationState;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.rotation.CheckDependents;
import dev.kubeone.steps.rotation.Dependents;
import dev.kubeone.steps.rotation.FollowCa;
import dev.kubeone.steps.rotation.InstallKeys;
import dev.kubeone.steps.rotation.KeySet;
import dev.kubeone.steps.rotation.PrepareRotation;
import dev.kubeone.steps.rotation.PublishCa;
import dev.kubeone.steps.rotation.RecordRotation;
import dev.kubeone.steps.rotation.RefreshTokens;
import dev.kubeone.steps.rotation.RestartWorkloads;
import dev.kubeone.steps.rotation.RewriteSecrets;
import dev.kubeone.steps.rotation.Route;
import dev.kubeone.steps.rotation.Route.Leg;
import dev.kubeone.steps.sequence.LeavingHosts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Rotates a credential. Each leg is recorded before its first change and after its last one. In between, control planes
 * change one at a time, and then everything that depends on them follows.
 */
record RotatePhases(Leg leg) {
    private static final TakeBackup BACKUP = new TakeBackup();
    private static final RecordRotation RECORD = new RecordRotation();
    private static final FollowCa FOLLOW = new FollowCa();
    private static final ApproveServingCertificate APPROVE = new ApproveServingCertificate();
    private static final RewriteSecrets REWRITE = new RewriteSecrets();
    private static final RestartWorkloads RESTART = new RestartWorkloads();

    static Phase all() {
        var rotate = Phase.group(
                backUpAndPrepare(),
                ifOnRoute(Leg.TRUST),
                ifOnRoute(Leg.SWITCH),
                ifOnRoute(Leg.DROP),
                ifOnRoute(Leg.REVERT),
                ifOnRoute(Leg.DISCARD),
                checkAndBackUp());
        return rotate.when(view -> !Route.of(view).legs().isEmpty());
    }

    private Phase ofCa() {
        return Phase.group(
                checkPreconditions(this::catchUpWithCa),
                recordStart(),
                updateControlPlanes(),
                publishCa(),
                recordEnd());
    }

    private Phase ofServiceAccountKey() {
        return Phase.group(
                checkPreconditions(view -> Stream.of()),
                recordStart(),
                updateControlPlanes(),
                refreshTokens(),
                recordEnd());
    }

    private Phase ofEncryptionKey() {
        return Phase.group(
                checkPreconditions(this::catchUpWithKey),
                recordStart(),
                updateControlPlanes(),
                rewriteSecrets(),
                recordEnd());
    }

    private static Phase ifOnRoute(Leg leg) {
        var phases = new RotatePhases(leg);
        Phase ofCredential = (view, release, outline) -> (switch (options(view).credential()) {
                    case CA -> phases.ofCa();
                    case SERVICE_ACCOUNT_KEY -> phases.ofServiceAccountKey();
                    case ENCRYPTION_KEY -> phases.ofEncryptionKey();
                })
                .plan(view, release, outline);
        return ofCredential.when(view -> Route.of(view).legs().contains(leg));
    }

    private static Phase backUpAndPrepare() {
        var prepare = new PrepareRotation();
        return Phase.of((view, outline) -> {
            var lane = outline.stage("Prepare the rotation").lane("control planes, one by one");
            if (Route.of(view).from().isEmpty()) {
                lane.add(BACKUP.planned(view, "keeps the current credentials and data"));
            }
            view.controlPlanes().stream()
                    .filter(host -> OpenRotation.of(host).isEmpty())
                    .forEach(host ->
                            lane.add(prepare.planned(view, host, options(view).credential())));
        });
    }

    private static Phase checkAndBackUp() {
        var components = new CheckComponents();
        return Phase.of((view, outline) -> {
            var backup = BACKUP.planned(view, "on new hosts, earlier backups would undo this run");
            var lane = outline.stage("Check the cluster").lane("cluster");
            lane.needed(view, List.of(components)).add(backup.map(step -> suffixed(step, "new")));
        });
    }

    private Phase checkPreconditions(Function<ClusterView, Stream<PlannedStep>> catchUp) {
        return Phase.of((view, outline) -> {
            var check = Route.of(view)
                    .check(leg)
                    .flatMap(step -> new CheckDependents()
                            .planned(view, step, options(view).force()));
            oneByOne(
                    outline,
                    "check the preconditions",
                    Stream.concat(catchUp.apply(view), check.stream()).map(step -> suffixed(step, "before")));
        });
    }

    private Stream<PlannedStep> catchUpWithCa(ClusterView view) {
        var follows = waited(view) && (leg == Leg.SWITCH || leg == Leg.DROP);
        var restarts = options(view).restartWorkloads()
                && Route.of(view).check(leg).equals(Optional.of(Dependents.Before.CA_SWITCH));
        return Stream.concat(
                follows ? followCa(view, leg == Leg.DROP) : Stream.of(),
                restarts ? RESTART.planned(true).stream() : Stream.of());
    }

    private Stream<PlannedStep> catchUpWithKey(ClusterView view) {
        return waited(view) && leg == Leg.DROP ? REWRITE.planned(first(view), KeySet.SWITCHED).stream() : Stream.of();
    }

    /** Whether days may have passed since the previous leg, in which Secrets were restored or nodes returned. */
    private boolean waited(ClusterView view) {
        return Route.of(view).legs().get(0) == leg && !Route.of(view).resumes(leg);
    }

    private Phase recordStart() {
        return Phase.of((view, outline) -> record(view, outline, leg.during().word()));
    }

    /** A control plane that an interrupted run left down is first, so that no second one is stopped beside it. */
    private Phase updateControlPlanes() {
        var install = new InstallKeys();
        var gate = new CheckControlPlane();
        return Phase.of((view, outline) -> {
            var steps = view.controlPlanes().stream()
                    .sorted(Comparator.comparing(host -> host.facts().cluster().apiHealthy()))
                    .flatMap(host -> Stream.of(
                            install.planned(view, host, options(view).credential(), leg.keys(), !leg.switches()),
                            gate.planned(view, host, LeavingHosts.members(view))));
            oneByOne(outline, "update the control planes", steps.flatMap(Optional::stream));
        });
    }

    private Phase publishCa() {
        var publish = new PublishCa();
        var machines = new ReplaceMachines();
        return Phase.of((view, outline) -> {
            var nodes = followCa(view, leg.switches());
            oneByOne(outline, "update the nodes", Stream.concat(publish.planned(first(view)).stream(), nodes));
            var replaced = machines.planned(view, "machines receive their CAs and certificates when they join")
                    .toList();
            if (!leg.finishes() || !replaced.isEmpty()) {
                record(view, outline, RecordRotation.PUBLISHED);
            }
            // The controllers that provision machines read the CAs at startup.
            if (leg == Leg.TRUST || !replaced.isEmpty()) {
                oneByOne(
                        outline,
                        "restart workloads",
                        Stream.concat(RESTART.planned(false).stream(), replaced.stream()));
            }
        });
    }

    /** Agents of pod networks copy their token to the host at startup. */
    private Phase refreshTokens() {
        var refresh = new RefreshTokens();
        return Phase.of((view, outline) -> {
            if (leg.switches()) {
                oneByOne(
                        outline,
                        "update the nodes",
                        view.hosts().stream().flatMap(host -> refresh.planned(host).stream()));
                record(view, outline, RecordRotation.PUBLISHED);
                oneByOne(outline, "restart workloads", RESTART.planned(false).stream());
            }
        });
    }

    private Phase rewriteSecrets() {
        return Phase.of((view, outline) -> {
            if (leg.switches()) {
                oneByOne(outline, "rewrite the Secrets", REWRITE.planned(first(view), leg.keys()).stream());
            }
        });
    }

    private Phase recordEnd() {
        return Phase.of((view, outline) -> {
            switch (leg) {
                case TRUST -> record(view, outline, RotationState.TRUSTED.word());
                case SWITCH -> record(view, outline, RotationState.SWITCHED.word());
                case REVERT -> {} // DISCARD always follows
                case DROP, DISCARD -> record(view, outline, RecordRotation.FINISHED);
            }
        });
    }

    /** @param reissues whether the kubelets need new certificates; otherwise those of control planes are up to date */
    private static Stream<PlannedStep> followCa(ClusterView view, boolean reissues) {
        var steps = new ArrayList<PlannedStep>();
        for (var host : reissues ? view.hosts() : view.workers()) {
            FOLLOW.planned(host).ifPresent(steps::add);
            if (reissues && !AdoptionCheck.ADOPTION.of(host).selfSignedKubelet()) {
                APPROVE.planned(view, host, "the CA that signs has changed").ifPresent(steps::add);
            }
        }
        return steps.stream();
    }

    private void record(ClusterView view, OutlineBuilder outline, String progress) {
        var stage = outline.stage(title("record " + progress));
        for (var host : view.controlPlanes()) {
            var step = RECORD.planned(host, options(view).credential(), progress);
            stage.lane(host.name()).add(step.map(planned -> suffixed(planned, leg.word())));
        }
    }

    private void oneByOne(OutlineBuilder outline, String what, Stream<PlannedStep> steps) {
        var lane = outline.stage(title(what)).lane("one by one");
        steps.map(step ->
                        step.toBuilder().title(leg.word() + ": " + step.title()).build())
                .forEach(step -> lane.add(suffixed(step, leg.word())));
    }

    private String title(String what) {
        return leg.name().charAt(0) + leg.word().substring(1) + " phase: " + what;
    }

    private static PlannedStep suffixed(PlannedStep step, String suffix) {
        return step.toBuilder().id(step.id() + "/" + suffix).build();
    }

    private static HostView first(ClusterView view) {
        return view.controlPlanes().get(0);
    }

    private static RunKind.RotateOptions options(ClusterView view) {
        return view.options(RunKind.RotateOptions.class);
    }
}
