package dev.kubeone.steps.kubelet;

import dev.kubeone.steps.adoption.AdoptionCheck;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Warns that an upgrade regenerates the kubeadm configuration from the manifest, which discards manual changes. */
public final class KubeadmEditedByHand implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        var lost = new ArrayList<>(view.facts().api().safety().kubeadmSettings());
        if (lost.isEmpty()) {
            return List.of();
        }
        lost.removeAll(new KubeadmConfig(view).settings());
        // The adoption has warned about KubeOne's defaults, which the hosts' drop-in files have replaced since.
        if (view.servingHosts().stream()
                .anyMatch(host -> AdoptionCheck.ADOPTION.of(host).fromKubeOne())) {
            lost.removeIf(setting -> setting.startsWith("kubelet.tlsCipherSuites:"));
        }
        // The drop-in files have these.
        view.manifest().hosts().stream()
                .flatMap(host -> host.kubelet().orElse(view.manifest().kubeletConfig()).extraConfig().keySet().stream())
                .forEach(field ->
                        lost.removeIf(setting -> setting.matches("kubelet\\." + Pattern.quote(field) + "([.:].*)?")));
        return lost.isEmpty()
                ? List.of()
                : List.of(
                        "the upgrade removes settings from the cluster's kubeadm configuration that are not in the manifest: "
                                + String.join(", ", lost)
                                + "; to keep them, set names under apiEndpoint.alternativeNames, flags under"
                                + " controlPlaneComponents, and kubelet settings under "
                                + FilesEditedByHand.KUBELET_FIX);
    }
}
