package dev.kubeone.steps.operation.rotate;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.adoption.AdoptionCheck;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.controlplane.CheckComponents;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.machines.ReplaceMachines;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Sequence;
import dev.kubeone.steps.operation.SequenceSteps;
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
import dev.kubeone.steps.step.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Orders the steps of a rotation. Each phase is recorded before its first change and after its last one. In between,
 * control planes change one at a time, and then everything that depends on them follows.
 */
final class RotateSequence implements Sequence {
    private final SequenceSteps own = new SequenceSteps();
    private final TakeBackup backup = own.add(new TakeBackup());
    private final PrepareRotation prepare = own.add(new PrepareRotation());
    private final RecordRotation record = own.add(new RecordRotation());
    private final InstallKeys install = own.add(new InstallKeys());
    private final CheckControlPlane gate = own.add(new CheckControlPlane());
    private final CheckDependents dependents = own.add(new CheckDependents());
    private final FollowCa follow = own.add(new FollowCa());
    private final ApproveServingCertificate approve = own.add(new ApproveServingCertificate());
    private final PublishCa publish = own.add(new PublishCa());
    private final RefreshTokens refresh = own.add(new RefreshTokens());
    private final RewriteSecrets rewrite = own.add(new RewriteSecrets());
    private final RestartWorkloads restart = own.add(new RestartWorkloads());
    private final ReplaceMachines machines = own.add(new ReplaceMachines());
    private final CheckComponents components = own.add(new CheckComponents());

    @Override
    public Stream<Step<?>> steps() {
        return own.stream();
    }

    @Override
    public Outline outline(ClusterView view) {
        var route = Route.of(view);
        var outline = new OutlineBuilder(view);
        if (route.legs().isEmpty()) {
            return outline.outline();
        }
        var lane = outline.stage("Prepare the rotation").lane("control planes, one by one");
        if (route.from().isEmpty()) {
            lane.planned(backup.planned(view, "keeps the current credentials and data"));
        }
        view.controlPlanes().stream()
                .filter(host -> OpenRotation.of(host).isEmpty())
                .forEach(host -> lane.planned(prepare.planned(view, host, route.credential())));
        lane.end().end();
        route.legs().forEach(leg -> new Stages(view, route, leg, outline).add());
        var last = outline.stage("Check the cluster").lane("cluster").clusterSteps(List.of(components));
        last.planned(backup.planned(view, "on new hosts, earlier backups would undo this run")
                .map(step -> suffixed(step, "new")));
        return last.end().end().outline();
    }

    private static PlannedStep suffixed(PlannedStep step, String suffix) {
        return step.toBuilder().id(step.id() + "/" + suffix).build();
    }

    /** The stages of one leg. */
    private final class Stages {
        private final ClusterView view;
        private final Route route;
        private final Leg leg;
        private final OutlineBuilder outline;
        private final RunKind.RotateOptions options;
        private final HostView first;

        Stages(ClusterView view, Route route, Leg leg, OutlineBuilder outline) {
            this.view = view;
            this.route = route;
            this.leg = leg;
            this.outline = outline;
            this.options = view.options(RunKind.RotateOptions.class);
            this.first = view.controlPlanes().get(0);
        }

        void add() {
            oneByOne("check the preconditions", preconditions().map(step -> suffixed(step, "before")));
            record(leg.during().word());
            oneByOne("update the control planes", controlPlanes());
            switch (route.credential()) {
                case CA -> afterCa();
                case SERVICE_ACCOUNT_KEY -> afterTokenKey();
                case ENCRYPTION_KEY -> {
                    if (leg.switches()) {
                        oneByOne("rewrite the Secrets", rewrite.planned(first, leg.keys()).stream());
                    }
                }
            }
            switch (leg) {
                case TRUST -> record(RotationState.TRUSTED.word());
                case SWITCH -> record(RotationState.SWITCHED.word());
                case REVERT -> {} // DISCARD always follows
                case DROP, DISCARD -> record(RecordRotation.FINISHED);
            }
        }

        /** Days may have passed since the previous phase, in which Secrets were restored or nodes returned. */
        private Stream<PlannedStep> preconditions() {
            var steps = new ArrayList<PlannedStep>();
            var waited = route.legs().get(0) == leg && !route.resumes(leg);
            if (waited && route.credential() == Credential.CA && (leg == Leg.SWITCH || leg == Leg.DROP)) {
                nodes(leg == Leg.DROP).forEach(steps::add);
            }
            if (waited && route.credential() == Credential.ENCRYPTION_KEY && leg == Leg.DROP) {
                rewrite.planned(first, KeySet.SWITCHED).ifPresent(steps::add);
            }
            route.check(leg).ifPresent(step -> {
                if (step == Dependents.Before.CA_SWITCH && options.restartWorkloads()) {
                    restart.planned(true).ifPresent(steps::add);
                }
                dependents.planned(view, step, options.force()).ifPresent(steps::add);
            });
            return steps.stream();
        }

        /** A control plane that an interrupted run left down is first, so that no second one is stopped beside it. */
        private Stream<PlannedStep> controlPlanes() {
            return view.controlPlanes().stream()
                    .sorted(Comparator.comparing(host -> host.facts().cluster().apiHealthy()))
                    .flatMap(host -> Stream.of(
                            install.planned(view, host, route.credential(), leg.keys(), !leg.switches()),
                            gate.planned(view, host, LeavingHosts.members(view))))
                    .flatMap(Optional::stream);
        }

        private void afterCa() {
            oneByOne("update the nodes", Stream.concat(publish.planned(first).stream(), nodes(leg.switches())));
            var replaced = machines.planned(view, "machines receive their CAs and certificates when they join")
                    .toList();
            if (!leg.finishes() || !replaced.isEmpty()) {
                record(RecordRotation.PUBLISHED);
            }
            // The controllers that provision machines read the CAs at startup.
            if (leg == Leg.TRUST || !replaced.isEmpty()) {
                oneByOne("restart workloads", Stream.concat(restart.planned(false).stream(), replaced.stream()));
            }
        }

        /** @param reissues whether the kubelets need new certificates; otherwise those of control planes are up to date */
        private Stream<PlannedStep> nodes(boolean reissues) {
            return (reissues ? view.hosts() : view.workers())
                    .stream()
                            .flatMap(host -> Stream.of(
                                    follow.planned(host),
                                    approve.planned(view, host, "the CA that signs has changed")
                                            .filter(any -> reissues
                                                    && !AdoptionCheck.ADOPTION
                                                            .of(host)
                                                            .selfSignedKubelet())))
                            .flatMap(Optional::stream);
        }

        /** Agents of pod networks copy their token to the host at startup. */
        private void afterTokenKey() {
            if (leg.switches()) {
                oneByOne("update the nodes", view.hosts().stream().flatMap(host -> refresh.planned(host).stream()));
                record(RecordRotation.PUBLISHED);
                oneByOne("restart workloads", restart.planned(false).stream());
            }
        }

        private void record(String progress) {
            var stage = outline.stage(title("record " + progress));
            view.controlPlanes()
                    .forEach(host -> stage.lane(host.name())
                            .planned(record.planned(host, route.credential(), progress)
                                    .map(step -> suffixed(step, leg.word())))
                            .end());
            stage.end();
        }

        private void oneByOne(String what, Stream<PlannedStep> steps) {
            var lane = outline.stage(title(what)).lane("one by one");
            steps.map(step -> step.toBuilder()
                            .title(leg.word() + ": " + step.title())
                            .build())
                    .forEach(step -> lane.planned(suffixed(step, leg.word())));
            lane.end().end();
        }

        private String title(String what) {
            return leg.name().charAt(0) + leg.word().substring(1) + " phase: " + what;
        }
    }
}
