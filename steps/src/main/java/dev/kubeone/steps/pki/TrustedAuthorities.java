package dev.kubeone.steps.pki;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import dev.kubeone.steps.step.ClusterStep;
import java.util.List;
import java.util.stream.Stream;

/** The additional CAs in the manifest. */
public final class TrustedAuthorities extends Feature {
    public TrustedAuthorities() {
        super("trusted-authorities", DriftKind.os, "additional CAs that hosts and pods trust");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(new OnHost(HostPhase.PREPARE, new TrustCertificates()));
    }

    @Override
    public List<ClusterStep<?>> onCluster() {
        return List.of(new PublishCertificates());
    }

    @Override
    public Stream<String> files(KubeOneCluster manifest, OsCatalog catalog) {
        return Stream.of(TrustedCertificates.PATH);
    }
}
