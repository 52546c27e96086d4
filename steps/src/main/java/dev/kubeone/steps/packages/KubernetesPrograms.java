package dev.kubeone.steps.packages;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.ScriptFiles;

/**
 * The inputs of the scripts that install kubelet, kubeadm and kubectl.
 *
 * @param variant the host's OS family if packages are used, otherwise "binaries"
 * @param packages the binaries to install, separated by spaces
 * @param binariesUrl this and the remaining components are "" unless the variant is "binaries"
 */
public record KubernetesPrograms(
        String variant,
        String kubernetesVersion,
        String packages,
        String binariesUrl,
        String cniUrl,
        String cniVersion,
        String architecture,
        String binDir,
        String kubeletUnit,
        String kubeletDropin) {
    /** The value of inputs that packages do not need. */
    private static final String BY_PACKAGE = "";

    /** @param programs the binaries to install, separated by spaces */
    public static KubernetesPrograms of(ClusterView view, HostView host, String version, String programs) {
        var sources = view.manifest().packageSources();
        if (host.method(sources) != PackageSources.Method.binaries) {
            return new KubernetesPrograms(
                    host.family().name(),
                    version,
                    programs,
                    BY_PACKAGE,
                    BY_PACKAGE,
                    BY_PACKAGE,
                    BY_PACKAGE,
                    BY_PACKAGE,
                    BY_PACKAGE,
                    BY_PACKAGE);
        }
        return new KubernetesPrograms(
                "binaries",
                version,
                programs,
                sources.kubernetes().binariesURL(),
                sources.cniPlugins().baseURL(),
                KubernetesReleases.bundled().programs().cniPlugins(),
                host.facts().machine().architecture(),
                host.family().binDir(),
                unit("kubelet.service", host),
                unit("10-kubeadm.conf", host));
    }

    private static String unit(String file, HostView host) {
        return ScriptFiles.text("packages/" + file)
                .replace("@BIN_DIR@", host.family().binDir());
    }
}
