package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.model.manifest.PackageSources.CniPlugins;
import dev.kubeone.model.manifest.PackageSources.ContainerdPackages;
import dev.kubeone.model.manifest.PackageSources.Kubernetes;
import dev.kubeone.model.manifest.PackageSources.Method;
import java.util.List;

/** Fields of {@link PackageSources}. */
final class PackageSourcesFields {
    static final Field<String> METHOD = Field.of(
                    "method",
                    new Choice(List.of("auto", "packages", "binaries")),
                    "Install from packages or from checksum-verified release binaries. `auto` uses packages if "
                            + "they are available for the operating system.")
            .or("auto");
    static final Field<String> REPOSITORY = text(
                    "repositoryURL", TextCheck.URL, "Base URL of the package repositories, as in `<base>/v1.34/deb/`.")
            .or("https://pkgs.k8s.io/core:/stable:");
    static final Field<String> BINARIES = text(
                    "binariesURL",
                    TextCheck.URL,
                    "Base URL of the release binaries, as in `<base>/v1.34.4/bin/linux/amd64/`.")
            .or("https://dl.k8s.io/release");
    static final Shape<Kubernetes> KUBERNETES = Kinds.shape(
            "Kubernetes packages",
            v -> new Kubernetes(Method.valueOf(v.get(METHOD)), v.get(REPOSITORY), v.get(BINARIES)),
            METHOD,
            REPOSITORY,
            BINARIES);

    static final Field<String> CONTAINERD_REPOSITORY = text(
                    "repositoryURL", TextCheck.URL, "Base URL of the vendor's repositories, as in `<base>/debian/`.")
            .or("https://download.docker.com/linux");
    static final Field<String> CONTAINERD_VERSION = text(
                    "version",
                    TextCheck.PACKAGE_VERSION,
                    "Release line to install, within which `patch` updates, or an exact version, which it keeps.")
            .orDerived("the line that the nodes run; for a new cluster, the catalog's")
            .like("\"2.3\"");
    static final Shape<ContainerdPackages> CONTAINERD = Kinds.shape(
            "containerd packages",
            v -> new ContainerdPackages(v.get(CONTAINERD_REPOSITORY), v.get(CONTAINERD_VERSION)),
            CONTAINERD_REPOSITORY,
            CONTAINERD_VERSION);

    static final Field<String> PLUGINS_BASE = text(
                    "baseURL",
                    TextCheck.URL,
                    "Base URL of the releases, as in `<base>/v1.9.1/cni-plugins-linux-amd64-v1.9.1.tgz`.")
            .or("https://github.com/containernetworking/plugins/releases/download");
    static final Shape<CniPlugins> PLUGINS =
            Kinds.shape("CNI plugins", v -> new CniPlugins(v.get(PLUGINS_BASE)), PLUGINS_BASE);

    static final Field<Kubernetes> KUBERNETES_FIELD =
            Field.of("kubernetes", KUBERNETES, "Source of kubeadm, kubelet and kubectl.");
    static final Field<ContainerdPackages> CONTAINERD_FIELD =
            Field.of("containerd", CONTAINERD, "Source of containerd and runc.");
    static final Field<CniPlugins> PLUGINS_FIELD =
            Field.of("cniPlugins", PLUGINS, "Source of the CNI plugins if they are not installed as a package.");
    static final Shape<PackageSources> SHAPE = Kinds.shape(
            "package sources",
            v -> new PackageSources(v.get(KUBERNETES_FIELD), v.get(CONTAINERD_FIELD), v.get(PLUGINS_FIELD)),
            KUBERNETES_FIELD,
            CONTAINERD_FIELD,
            PLUGINS_FIELD);

    private PackageSourcesFields() {}
}
