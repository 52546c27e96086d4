package dev.kubeone.steps.operation.rotate;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.etcd.EtcdHealthy;
import dev.kubeone.steps.index.Guards;
import dev.kubeone.steps.nodes.NodesReady;
import dev.kubeone.steps.nodes.Quarantine;
import dev.kubeone.steps.operation.Completion;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.pki.OpenRotation;
import dev.kubeone.steps.pki.PkiCheck;
import dev.kubeone.steps.pki.PkiGuards;
import dev.kubeone.steps.pki.RotationState;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.rotation.NoDependents;
import dev.kubeone.steps.rotation.RotationPossible;
import dev.kubeone.steps.rotation.Route;
import dev.kubeone.steps.rotation.Route.Leg;
import dev.kubeone.steps.versions.VersionGuards;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Takes the rotation of a credential through one or more phases, or rolls it back. */
public final class RotateOperation implements Operation {
    @Override
    public List<Guard> guards(ClusterView view) {
        var route = Route.of(view);
        var own = new ArrayList<Guard>(List.of(new RotationPossible(), new NoDependents()));
        if (route.credential() == Credential.CA) {
            own.add(new PkiGuards.CaKeysPresent());
        }
        // An interrupted phase may have left a control plane down, which only its completion or a rollback repairs.
        if (route.from().filter(RotationState::interrupted).isEmpty()) {
            own.addAll(List.of(
                    new NodesReady(),
                    new EtcdHealthy(),
                    new PkiGuards.CertificatesHold(),
                    new VersionGuards.UpgradeFinished()));
        }
        return Guards.toMaintain(own.toArray(Guard[]::new));
    }

    @Override
    public List<String> notes(ClusterView view) {
        var route = Route.of(view);
        var forced = NoDependents.problem(view).map(Problem::why).stream();
        var pods = route.credential() == Credential.CA && !route.legs().isEmpty()
                ? PkiCheck.PKI.restartedPods(view.hosts())
                : Stream.<String>of();
        return Stream.of(
                        forced,
                        pods,
                        route.legs().stream().flatMap(leg -> outside(route, leg).stream()),
                        afterwards(route))
                .flatMap(texts -> texts)
                .toList();
    }

    /** What the cluster cannot know about. */
    private static Optional<String> outside(Route route, Leg leg) {
        if (route.credential() == Credential.SERVICE_ACCOUNT_KEY && leg == Leg.DROP) {
            return Optional.of(
                    "tokens that were issued before the switch phase stop working, also outside the cluster");
        }
        if (route.credential() != Credential.CA) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                switch (leg) {
                    case SWITCH ->
                        "kubeconfigs that were fetched before the trust phase stop working; fetch them again with"
                                + " kubeone-client kubeconfig";
                    case DROP -> "client certificates that were issued before the switch phase stop working";
                    case REVERT -> "client certificates that the new CA issued stop working";
                    case TRUST, DISCARD -> null;
                });
    }

    private static Stream<String> afterwards(Route route) {
        if (route.legs().isEmpty()) {
            return route.from().stream().map(state -> new OpenRotation(route.credential(), state).sentence());
        }
        var last = route.legs().get(route.legs().size() - 1);
        return route.following().stream()
                .map(next -> "this run stops after the " + last.word() + " phase, and the old "
                        + route.credential().title() + " stays valid; to continue, run " + command(route, next));
    }

    private static String command(Route route, Leg leg) {
        return "kubeone-client rotate " + route.credential().word() + " --to " + leg.word() + " -m FILE";
    }

    /** A worker that misses a phase of the other rotations could lose its access. */
    @Override
    public Quarantine quarantine(ClusterView view) {
        return Route.of(view).credential() == Credential.ENCRYPTION_KEY
                ? Quarantine.ofUnreachable(view)
                : Quarantine.none(view);
    }

    @Override
    public String action(RunKind kind, ClusterView view, List<PlannedStep> steps) {
        return Route.of(view).action();
    }

    @Override
    public List<String> next(ClusterView view) {
        var route = Route.of(view);
        var ca = route.credential() == Credential.CA;
        var following = route.following();
        if (following.isEmpty()) {
            return ca ? List.of("kubeone-client certificates list -m FILE") : List.of();
        }
        var kubeconfig = "kubeone-client kubeconfig " + view.manifest().name() + " -o kubeconfig   # "
                + (following.get() == Leg.SWITCH ? "trusts both CAs" : "has a certificate from the new CA");
        var rotate =
                command(route, following.get()) + (following.get() == Leg.DROP ? "   # cannot be rolled back" : "");
        return ca ? List.of(kubeconfig, rotate) : List.of(rotate);
    }

    /** An open rotation can block the upgrade. */
    @Override
    public boolean acceptsOldRelease(ClusterView view) {
        return OpenRotation.of(view).isPresent();
    }

    @Override
    public Phase phases() {
        return RotatePhases.all();
    }

    /** After one phase the next one could be planned, so the marker ends the request. */
    @Override
    public Completion completion(ClusterView view) {
        return Completion.byMarker(
                Long.toString(view.options(RunKind.RotateOptions.class).requestedAtMs()));
    }
}
