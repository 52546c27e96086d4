package dev.kubeone.steps.pki;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Reports a rotation that waits between two phases. It is not drift, and may last for days. */
final class RotationPending implements Guard {
    /** A custom configuration would replace the file that has both keys. */
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var custom = view.manifest().features().encryptionProviders().customEncryptionConfiguration();
        return OpenRotation.of(view)
                .filter(open -> open.credential() == Credential.ENCRYPTION_KEY && !custom.isEmpty())
                .stream()
                .map(open -> blocker(
                        "",
                        open.sentence() + ", but the manifest has a customEncryptionConfiguration",
                        "remove that field until the rotation has finished"))
                .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return OpenRotation.of(view).filter(open -> !open.state().interrupted()).stream()
                .map(open -> open.sentence() + "; " + open.next())
                .toList();
    }
}
