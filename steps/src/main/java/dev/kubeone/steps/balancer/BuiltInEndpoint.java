package dev.kubeone.steps.balancer;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import java.util.List;
import java.util.stream.Stream;

/** The API endpoint that the control planes serve themselves. */
public final class BuiltInEndpoint extends Feature {
    public BuiltInEndpoint() {
        super(
                "built-in-endpoint",
                DriftKind.files,
                "keepalived and haproxy on the control planes, if there is a virtual IP");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(new OnHost(HostPhase.PREPARE, new ConfigureBalancer()));
    }

    @Override
    public Stream<String> files(KubeOneCluster manifest, OsCatalog catalog) {
        return Stream.of(
                BalancerFiles.HAPROXY,
                BalancerFiles.KEEPALIVED,
                BalancerFiles.HAPROXY_UNIT,
                BalancerFiles.KEEPALIVED_UNIT);
    }
}
