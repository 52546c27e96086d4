package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.DIGEST;
import static dev.kubeone.model.fields.TextCheck.IMAGE;
import static dev.kubeone.model.fields.TextCheck.PACKAGE_VERSION;
import static dev.kubeone.model.fields.TextCheck.SYSTEM;
import static dev.kubeone.model.fields.TextCheck.URL;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Download locations for software. This block extends the KubeOne manifest, and every base URL can point to a mirror.
 *
 * @param kubernetes Source of kubeadm, kubelet and kubectl.
 * @param containerd Source of containerd and runc.
 * @param cniPlugins Source of the CNI plugins if they are not installed as a package.
 * @param bundle Archive from which the worker pushes packages and images to hosts that have no internet access.
 */
@Block("package sources")
public record PackageSources(
        Kubernetes kubernetes,
        ContainerdPackages containerd,
        CniPlugins cniPlugins,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Bundle bundle) {

    /** Whether hosts get their software from a bundle, which is created from the other sources. */
    public boolean bundled() {
        return bundle != null;
    }

    public PackageSources with(@Nullable Bundle other) {
        return new PackageSources(kubernetes, containerd, cniPlugins, other);
    }

    /**
     * @param file Path to the bundle on the worker. A relative path is resolved against the manifest's directory.
     * @param digest Digest that {@code bundle create} prints. Runs require it.
     * @param systems Operating systems for which {@code bundle create} adds packages.
     * @param architectures CPU architectures for which {@code bundle create} adds packages and images.
     * @param images Additional images, which every host gets.
     * @param packages For each system, a directory with packages of its distribution that {@code bundle create} adds.
     */
    @Block("bundle")
    public record Bundle(
            @Field(required = true, like = "demo.bundle") String file,

            @Field(is = DIGEST, like = "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef")
            String digest,

            @Field(is = SYSTEM, required = true, like = "[debian-bookworm, rocky-9]")
            List<String> systems,

            @Field(
                    oneOf = {"amd64", "arm64"},
                    or = "['amd64']",
                    shown = "`[amd64]`",
                    like = "[amd64, arm64]")
            List<String> architectures,

            @Field(is = IMAGE, like = "[docker.io/library/nginx:1.29]")
            List<String> images,

            @Field(keys = SYSTEM, like = "{debian-bookworm: packages/bookworm}")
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
        /** {@link #packages} if the catalog has a repository for the OS family, otherwise {@link #binaries}. */
        auto,
        /** From a package repository of the host's distribution. */
        packages,
        /** As release binaries with checksums. */
        binaries
    }

    /**
     * @param method Install from packages or from checksum-verified release binaries. {@code auto} uses packages if they are
     *     available for the operating system.
     * @param repositoryURL Base URL of the package repositories, as in {@code <base>/v1.34/deb/}.
     * @param binariesURL Base URL of the release binaries, as in {@code <base>/v1.34.4/bin/linux/amd64/}.
     */
    @Block("Kubernetes packages")
    public record Kubernetes(
            @Field(or = "auto") Method method,

            @Field(is = URL, or = "https://pkgs.k8s.io/core:/stable:")
            String repositoryURL,

            @Field(is = URL, or = "https://dl.k8s.io/release")
            String binariesURL) {}

    /**
     * @param repositoryURL Base URL of the vendor's repositories, as in {@code <base>/debian/}.
     * @param version Release line to install, within which {@code patch} updates, or an exact version, which it keeps.
     */
    @Block("containerd packages")
    public record ContainerdPackages(
            @Field(is = URL, or = "https://download.docker.com/linux")
            String repositoryURL,

            @Field(
                    is = PACKAGE_VERSION,
                    shown = "the line that the nodes run; for a new cluster, the catalog's",
                    like = "\"2.3\"")
            String version) {}

    /** @param baseURL Base URL of the releases, as in {@code <base>/v1.9.1/cni-plugins-linux-amd64-v1.9.1.tgz}. */
    @Block("CNI plugins")
    public record CniPlugins(
            @Field(is = URL, or = "https://github.com/containernetworking/plugins/releases/download")
            String baseURL) {}
}
