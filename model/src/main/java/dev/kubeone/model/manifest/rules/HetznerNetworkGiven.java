package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Control plane machines on Hetzner are attached to a private network. */
final class HetznerNetworkGiven implements Rule {
    @Override
    public String sentence() {
        return "`cloudProvider.hetzner.controlPlane` requires `cloudProvider.hetzner.networkID`.";
    }

    @Override
    public List<String> fields() {
        return List.of("cloudProvider.hetzner.networkID", "cloudProvider.hetzner.controlPlane");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        CloudProvider.Hetzner hetzner = cluster.cloudProvider().hetzner();
        if (hetzner != null
                && hetzner.controlPlane() != null
                && hetzner.networkID().isEmpty()
                && !findings.unread("cloudProvider.hetzner.networkID")) {
            findings.problem(
                    "cloudProvider.hetzner",
                    "controlPlane requires networkID",
                    "Set it to the name or ID of the private network");
        }
    }
}
