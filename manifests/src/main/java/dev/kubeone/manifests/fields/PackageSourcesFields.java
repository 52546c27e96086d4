package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.model.manifest.PackageSources.CniPlugins;
import dev.kubeone.model.manifest.PackageSources.ContainerdPackages;
import dev.kubeone.model.manifest.PackageSources.Kubernetes;
import dev.kubeone.model.manifest.PackageSources.Method;
import java.util.List;
import java.util.Map;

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

    static final Field<String> BUNDLE_FILE = text(
                    "file",
                    TextCheck.ANY,
                    "Path to the bundle on the worker. A relative path is resolved against the manifest's directory.")
            .must()
            .like("demo.bundle");
    static final Field<String> DIGEST = text(
                    "digest", TextCheck.DIGEST, "Digest that `bundle create` prints. Runs require it.")
            .like("sha256:" + "0123456789abcdef".repeat(4));
    static final Field<List<String>> SYSTEMS = Kinds.texts(
                    "systems", TextCheck.SYSTEM, "Operating systems for which `bundle create` adds packages.")
            .must()
            .like("[debian-bookworm, rocky-9]");
    static final Field<List<String>> ARCHITECTURES = Field.of(
                    "architectures",
                    new ListOf<>(new Choice(List.of("amd64", "arm64"))),
                    "CPU architectures for which `bundle create` adds packages and images.")
            .or(List.of("amd64"), "`[amd64]`")
            .like("[amd64, arm64]");
    static final Field<List<String>> IMAGES = Kinds.texts(
                    "images", TextCheck.IMAGE, "Additional images, which every host gets.")
            .like("[docker.io/library/nginx:1.29]");
    static final Field<Map<String, String>> PACKAGES = Kinds.map(
                    "packages",
                    TextCheck.SYSTEM,
                    TextCheck.ANY,
                    "For each system, a directory with packages of its distribution that `bundle create` adds.")
            .like("{debian-bookworm: packages/bookworm}");
    static final Shape<PackageSources.Bundle> BUNDLE = Kinds.shape(
            "bundle",
            v -> new PackageSources.Bundle(
                    v.get(BUNDLE_FILE),
                    v.get(DIGEST),
                    v.get(SYSTEMS),
                    v.get(ARCHITECTURES),
                    v.get(IMAGES),
                    v.get(PACKAGES)),
            BUNDLE_FILE,
            DIGEST,
            SYSTEMS,
            ARCHITECTURES,
            IMAGES,
            PACKAGES);

    static final Field<PackageSources.Bundle> BUNDLE_FIELD = Field.of(
                    "bundle",
                    BUNDLE,
                    "Archive from which the worker pushes packages and images to hosts that have no internet access.")
            .orNull();
    static final Field<Kubernetes> KUBERNETES_FIELD =
            Field.of("kubernetes", KUBERNETES, "Source of kubeadm, kubelet and kubectl.");
    static final Field<ContainerdPackages> CONTAINERD_FIELD =
            Field.of("containerd", CONTAINERD, "Source of containerd and runc.");
    static final Field<CniPlugins> PLUGINS_FIELD =
            Field.of("cniPlugins", PLUGINS, "Source of the CNI plugins if they are not installed as a package.");
    static final Shape<PackageSources> SHAPE = Kinds.shape(
            "package sources",
            v -> new PackageSources(
                    v.get(KUBERNETES_FIELD), v.get(CONTAINERD_FIELD), v.get(PLUGINS_FIELD), v.get(BUNDLE_FIELD)),
            KUBERNETES_FIELD,
            CONTAINERD_FIELD,
            PLUGINS_FIELD,
            BUNDLE_FIELD);

    private PackageSourcesFields() {}
}
