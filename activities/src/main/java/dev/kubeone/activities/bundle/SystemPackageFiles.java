package dev.kubeone.activities.bundle;

import dev.kubeone.catalog.os.BundleSystem;
import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BlobDirectory;
import dev.kubeone.manifests.bundle.BundleContents.Item;
import dev.kubeone.manifests.bundle.BundleContents.Kind;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.model.plan.Count;
import dev.kubeone.steps.runtime.ContainerdVersion;
import dev.kubeone.transfer.http.Http;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Collects the packages for one system and architecture from the repositories that its hosts would otherwise use. */
record SystemPackageFiles(
        Http http,
        PackageSources sources,
        BundleSystem system,
        String architecture,
        BlobDirectory blobs,
        Consumer<String> progress) {
    private static final List<String> OF_VERSION = List.of("kubeadm", "kubectl", "kubelet");
    private static final String CNI = "kubernetes-cni";
    private static final String TOOLS = "cri-tools";

    List<Item> kubernetes(String version) {
        var base = stripped(sources.kubernetes().repositoryURL()) + "/v"
                + version.substring(0, version.lastIndexOf('.')) + "/" + system.format();
        try {
            var index = system.deb()
                    ? PackageIndex.ofDebs(new SignedRepository(http, base, base + "/Release.key"), "", "", architecture)
                    : PackageIndex.ofRpms(
                            new SignedRepository(http, base, base + "/repodata/repomd.xml.key"), machine());
            var entries = new ArrayList<PackageIndex.Entry>();
            for (var name : OF_VERSION) {
                entries.add(required(index, name, version));
            }
            entries.add(required(index, CNI, ""));
            // A private mirror may lack it, and hosts do not need it.
            index.newest(TOOLS, "").ifPresent(entries::add);
            return download(index, entries, Kind.kubernetes, version);
        } catch (IOException | IllegalArgumentException e) {
            throw failure(base, e, "versions.kubernetes and packageSources.kubernetes");
        }
    }

    List<Item> containerd() {
        var vendor = stripped(sources.containerd().repositoryURL()) + "/" + (system.deb() ? system.id() : "rhel");
        var base = system.deb() ? vendor : vendor + "/" + system.release() + "/" + machine() + "/stable";
        var repository = new SignedRepository(http, base, vendor + "/gpg");
        var version = sources.containerd().version();
        try {
            var index = system.deb()
                    ? PackageIndex.ofDebs(
                            repository,
                            "dists/" + system.release() + "/",
                            "stable/binary-" + architecture + "/",
                            architecture)
                    : PackageIndex.ofRpms(repository, machine());
            var entry =
                    required(index, "containerd.io", version.isEmpty() ? ContainerdVersion.ofNewClusters() : version);
            return download(index, List.of(entry), Kind.containerd, entry.version());
        } catch (IOException | IllegalArgumentException e) {
            throw failure(base, e, "packageSources.bundle.systems and packageSources.containerd");
        }
    }

    /** Adds the user's packages, except those whose file name has another architecture. */
    List<Item> distribution(Path directory) {
        var foreign = Pattern.compile(
                ".*[._](" + (architecture.equals("amd64") ? "arm64|aarch64" : "amd64|x86_64") + "|src)\\.\\w+");
        try (var all = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
            var files = all.filter(file -> file.toString().endsWith("." + system.format()) && Files.isRegularFile(file))
                    .sorted()
                    .toList();
            if (files.isEmpty()) {
                throw new IOException("the directory has no ." + system.format() + " file");
            }
            var items = new ArrayList<Item>();
            for (var file : files) {
                var name = file.getFileName().toString();
                if (!foreign.matcher(name).matches()) {
                    items.add(new Item(
                            Kind.distribution,
                            name,
                            system.name(),
                            architecture,
                            "",
                            blobs.add(() -> Files.newInputStream(file)),
                            List.of()));
                }
            }
            progress.accept(title() + Count.of(items.size(), "package") + " from " + directory);
            return items;
        } catch (IOException | UncheckedIOException e) {
            throw FailureKind.MANIFEST.error(
                    "add the packages of " + system.name(),
                    directory.toString(),
                    FileFault.why(e),
                    "correct packageSources.bundle.packages",
                    e);
        }
    }

    private PackageIndex.Entry required(PackageIndex index, String name, String version) throws IOException {
        return index.newest(name, version)
                .orElseThrow(() -> new IOException(
                        "the repository has no " + (name + " " + version).strip() + " for " + architecture));
    }

    private List<Item> download(PackageIndex index, List<PackageIndex.Entry> entries, Kind kind, String version)
            throws IOException {
        var items = new ArrayList<Item>();
        for (var entry : entries) {
            var requires = entry.requires().stream()
                    .filter(name -> !OF_VERSION.contains(name) && !name.equals(CNI) && !name.equals(TOOLS))
                    .toList();
            items.add(new Item(
                    kind,
                    entry.path().replaceFirst(".*/", ""),
                    system.name(),
                    architecture,
                    version,
                    index.download(entry, blobs),
                    requires));
        }
        var size = Blob.megabytes(Blob.total(items.stream().map(Item::blob).toList()));
        progress.accept(title() + kind + " " + version + " (" + size + "), signed by " + index.signer());
        return items;
    }

    private String title() {
        return system.name() + " " + architecture + ": ";
    }

    /** What rpm calls the architecture. */
    private String machine() {
        return architecture.equals("amd64") ? "x86_64" : "aarch64";
    }

    private static String stripped(String url) {
        return url.replaceFirst("/+$", "");
    }

    private OperatorException failure(String repository, Exception cause, String fields) {
        var why = cause instanceof UnknownHostException
                ? "unknown host " + cause.getMessage()
                : Http.untrusted(cause).orElseGet(() -> FileFault.why(cause));
        return FailureKind.RUNTIME.error(
                "download the packages for " + system.name(),
                repository,
                why,
                "check " + fields + " and this machine's network connection, then run the command again to resume",
                cause);
    }
}
