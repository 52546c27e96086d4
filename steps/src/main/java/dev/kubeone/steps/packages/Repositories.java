package dev.kubeone.steps.packages;

import dev.kubeone.catalog.os.FileTemplate;
import dev.kubeone.catalog.os.PackageManager;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.steps.adoption.AdoptionCheck;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Package repositories of a host, and the URLs a host must reach. */
public record Repositories(KubeOneCluster manifest, HostView host) {
    /** Returns the flat repository of the desired minor version, or "" if no packages are downloaded. */
    public String kubernetes() {
        if (host.method(manifest.packageSources()) == PackageSources.Method.binaries
                || manifest.packageSources().bundled()) {
            return "";
        }
        return packages()
                .map(packages -> stripped(manifest.packageSources().kubernetes().repositoryURL()) + "/v" + minor() + "/"
                        + packages.format())
                .orElse("");
    }

    /** Returns the base URL of the containerd repositories. */
    public String containerd() {
        return stripped(manifest.packageSources().containerd().repositoryURL());
    }

    /** Returns "" if the host has a pre-existing source for the repository. */
    public String kubernetesList() {
        if (kubernetes().isEmpty() || present(kubernetes() + "/", "").isPresent()) {
            return "";
        }
        return packages()
                .map(packages -> filled(packages.repositories().kubernetes(), kubernetes()))
                .orElse("");
    }

    /** Returns "" if the host has a pre-existing source for the repository. */
    public String containerdList() {
        if (presentContainerd().isPresent()) {
            return "";
        }
        return packages()
                .map(packages -> filled(packages.repositories().containerd(), containerd()))
                .orElse("");
    }

    /**
     * Returns the pre-existing files that define the same repositories. They are reused because apt fails on two
     * sources with the same URL and different keys.
     */
    public List<String> present() {
        return Stream.of(present(kubernetes() + "/", ""), presentContainerd())
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    /** Returns the files that a node's upgrade from an old release replaces. Their repositories are gone, or their keys expire. */
    public List<String> retired() {
        return host.member()
                        && KubernetesReleases.bundled()
                                .isUpgradeOnly(host.facts().software().kubelet())
                ? PackagesCheck.PACKAGES.of(host).retiredSources()
                : List.of();
    }

    private Optional<String> presentContainerd() {
        var os = host.facts().os();
        return present(containerd() + "/" + os.id() + "/", os.codename());
    }

    /** KubeOne's sources do not count. They are replaced, so that their signing keys are renewed. */
    private Optional<String> present(String address, String suite) {
        var replaced = AdoptionCheck.ADOPTION.sources(manifest, host);
        return PackagesCheck.PACKAGES.of(host).sources().stream()
                .filter(source -> source.entry().strip().equals((address + " " + suite).strip()))
                .map(PackagesCheck.Source::file)
                .filter(file -> !replaced.contains(file) && !retired().contains(file))
                .findFirst();
    }

    /** Returns "1.34" for "1.34.4". */
    public String minor() {
        var parts = manifest.versions().kubernetes().split("\\.");
        return parts[0] + "." + parts[1];
    }

    private Optional<PackageManager> packages() {
        return host.family().packages();
    }

    /** @see dev.kubeone.catalog.os.RepositoryFiles#PLACEHOLDERS */
    private String filled(FileTemplate file, String repository) {
        var os = host.facts().os();
        return file.filled(Map.of(
                "REPOSITORY", repository,
                "ARCHITECTURE", host.facts().machine().architecture(),
                "OS_ID", os.id(),
                "OS_CODENAME", os.codename(),
                "OS_MAJOR", os.versionId().split("\\.", 2)[0]));
    }

    private static String stripped(String url) {
        return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
    }
}
