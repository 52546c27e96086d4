package dev.kubeone.steps.rotation;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.pki.RotationGoal;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.pki.OpenRotation;
import dev.kubeone.steps.pki.RotationState;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;

/** Blocks a request that does not fit the open rotation or the cluster's encryption. */
public final class RotationPossible implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var options = view.options(RunKind.RotateOptions.class);
        var problem = OpenRotation.of(view)
                .map(open -> fits(open, options))
                .orElseGet(() ->
                        options.credential() == Credential.ENCRYPTION_KEY && options.goal() != RotationGoal.ROLLBACK
                                ? encryption(view)
                                : Optional.empty());
        return problem.stream().map(found -> blocker("", found)).toList();
    }

    private static Optional<Problem> fits(OpenRotation open, RunKind.RotateOptions options) {
        var back = options.goal() == RotationGoal.ROLLBACK;
        if (open.credential() != options.credential()) {
            return Problem.of(open.sentence() + ", and only one credential is rotated at a time", open.next());
        }
        if (back && open.state() == RotationState.DROPPING) {
            return Problem.of(open.sentence() + " and can no longer be rolled back", open.next());
        }
        return !back && open.state().rollsBack() ? Problem.of(open.sentence(), open.next()) : Optional.empty();
    }

    private static Optional<Problem> encryption(ClusterView view) {
        var wanted = view.manifest().features().encryptionProviders();
        if (!wanted.enable()) {
            return Problem.of(
                    "Secrets are not encrypted, so there is no key to rotate",
                    "set features.encryptionProviders.enable: true, then run kubeone-client apply");
        }
        if (!wanted.customEncryptionConfiguration().isEmpty()) {
            return Problem.of(
                    "the keys are in features.encryptionProviders.customEncryptionConfiguration",
                    "change the keys in that configuration, which control planes receive when they are upgraded");
        }
        return view.controlPlanes().stream()
                .filter(HostView::member)
                .filter(host -> host.facts().components().encryption().equals(Encryption.SWITCHING)
                        || !Encryption.PATH.equals(
                                host.facts().components().apiServerFlags().get(Encryption.FLAG)))
                .findFirst()
                .map(host -> new Problem(
                        "the API server on " + host.name() + " does not encrypt Secrets with " + Encryption.PATH
                                + " yet",
                        "run kubeone-client apply first"));
    }
}
