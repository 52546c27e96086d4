package dev.kubeone.steps.pki;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Blocks an upgrade during a CA rotation: the controller manager that kubeadm deploys cannot sign with a CA bundle. */
public final class NoCaRotation implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return OpenRotation.of(view).filter(open -> open.credential() == Credential.CA).stream()
                .map(open -> blocker("", open.sentence() + ", and must finish before an upgrade", open.next()))
                .toList();
    }
}
