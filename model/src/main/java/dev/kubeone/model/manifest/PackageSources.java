package dev.kubeone.model.manifest;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Download locations for software. This block extends the KubeOne manifest, and every base URL can point to a mirror.
 */
public record PackageSources(
        Kubernetes kubernetes,
        ContainerdPackages containerd,
        CniPlugins cniPlugins,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Bundle bundle) {

    public PackageSources(Kubernetes kubernetes, ContainerdPackages containerd, CniPlugins cniPlugins) {
        this(kubernetes, containerd, cniPlugins, null);
    }

    /** Whether hosts get their software from a bundle, which is created from the other sources. */
    public boolean bundled() {
        return bundle != null;
    }

    public PackageSources with(@Nullable Bundle other) {
        return new PackageSources(kubernetes, containerd, cniPlugins, other);
    }

    /**
     * @param file the path of the archive on the worker
     * @param digest of the archive's {@code index.json}; "" until the bundle is created
     * @param images the images of workloads, in addition to those that the manifest implies
     * @param packages by system, a directory with packages of its distribution
     */
    public record Bundle(
            String file,
            String digest,
            List<String> systems,
            List<String> architectures,
            List<String> images,
            Map<String, String> packages) {
        public Bundle {
            systems = List.copyOf(systems);
            architectures = List.copyOf(architectures);
            images = List.copyOf(images);
            packages = Sorted.copyOf(packages);
        }
    }

    /** How the Kubernetes binaries are installed. */
    public enum Method {
        /** From a package repository of the host's distribution. */
        packages,
        /** As release binaries with checksums. */
        binaries,
        /** {@link #packages} if the catalog has a repository for the OS family, otherwise {@link #binaries}. */
        auto
    }

    /**
     * @param repositoryURL the base URL of repositories in the community layout: {@code <base>/v1.34/deb/}
     * @param binariesURL the base URL of release binaries: {@code <base>/v1.34.4/bin/linux/amd64/kubeadm} and {@code
     *     .sha256}
     */
    public record Kubernetes(Method method, String repositoryURL, String binariesURL) {}

    /**
     * @param repositoryURL base of the vendor's repositories: {@code <base>/debian/dists/bookworm/…}
     * @param version package version to install, a prefix: {@code 2.2}
     */
    public record ContainerdPackages(String repositoryURL, String version) {}

    /** @param baseURL base of releases: {@code <base>/v1.9.1/cni-plugins-linux-amd64-v1.9.1.tgz} */
    public record CniPlugins(String baseURL) {}
}
