package dev.kubeone.steps.etcd;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Warns about an even number of etcd members, which tolerates no more failures than one member fewer. */
public final class OddControlPlanes implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        var count = view.staying().controlPlanes().size();
        return count % 2 == 1
                ? List.of()
                : List.of(count + " control planes tolerate no more failures than " + (count - 1)
                        + "; use an odd number");
    }
}
