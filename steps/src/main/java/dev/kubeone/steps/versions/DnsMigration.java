package dev.kubeone.steps.versions;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.step.ImageVersions;
import dev.kubeone.steps.step.NodeVersion;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Reports in the plan what kubeadm's preflight checks of CoreDNS would report during an upgrade. */
public final class DnsMigration implements Guard {
    /** The plugins that github.com/coredns/corefile-migration knows. */
    private static final Set<String> KNOWN = Set.of(
            "autopath",
            "cache",
            "errors",
            "forward",
            "health",
            "hosts",
            "k8s_external",
            "kubernetes",
            "loadbalance",
            "log",
            "loop",
            "prometheus",
            "ready",
            "reload",
            "rewrite",
            "transfer");

    /** Returns the first word of each line directly inside a server block. */
    public static List<String> plugins(String corefile) {
        var plugins = new TreeSet<String>();
        var depth = 0;
        for (var line : corefile.lines().toList()) {
            var words = List.of(line.replaceFirst("#.*", "").strip().split("\\s+", -1));
            if (depth == 1 && words.get(0).matches("\\w+")) {
                plugins.add(words.get(0));
            }
            depth += Collections.frequency(words, "{") - Collections.frequency(words, "}");
        }
        return List.copyOf(plugins);
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var image = view.facts().api().safety().contents().dnsImage();
        // The first version on the path has the oldest CoreDNS.
        var version = UpgradePath.of(view).hops().get(0).version();
        var wanted = KubernetesReleases.bundled()
                .of(version)
                .filter(release -> release.knowsImageTagsOf(version))
                .map(release -> release.imageTagsOf(version).coreDns());
        return wanted
                .filter(tag -> upgradesControlPlane(view) && ImageVersions.isNewer(image, "coredns:" + tag))
                .map(tag -> blocker(
                        "",
                        "CoreDNS runs " + image + ", and kubeadm refuses to replace it with the older " + tag,
                        (version.equals(view.version()) ? "choose a Kubernetes version with a newer CoreDNS, or " : "")
                                + "first run: kubectl -n kube-system set image deployment/coredns coredns="
                                + image.replaceFirst(":[^:/]*(@.*)?$", ":" + tag)))
                .stream()
                .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        var unknown = view.facts().api().safety().contents().dnsPlugins().stream()
                .filter(plugin -> !KNOWN.contains(plugin))
                .toList();
        return unknown.isEmpty() || !upgradesControlPlane(view)
                ? List.of()
                : List.of("kubeadm does not know these plugins in CoreDNS's Corefile and keeps them unchanged: "
                        + String.join(", ", unknown) + "; check that the new CoreDNS supports their options");
    }

    private static boolean upgradesControlPlane(ClusterView view) {
        return view.controlPlanes().stream().anyMatch(host -> NodeVersion.controlPlaneDiffers(view, host));
    }
}
