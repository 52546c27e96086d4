package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.manifests.bundle.BlobDirectory;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.manifests.bundle.BundleFile;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.PackageSources;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** The Temporal server of local mode as a part of a bundle. */
public final class BundledTemporal {
    private final ConsoleContext console;
    private final LocalDirectories directories;
    private final TemporalDownload download;

    public BundledTemporal(ConsoleContext console) {
        this.console = console;
        this.directories = LocalDirectories.of(console);
        this.download = new TemporalDownload(console, directories.temporalBinary());
    }

    /** Returns the platforms for workers on machines like the hosts, and like this one. */
    public static List<String> platforms(List<String> architectures) {
        return Stream.concat(
                        architectures.stream().map(architecture -> "linux_" + architecture),
                        Stream.of(TemporalDownload.platform()))
                .distinct()
                .toList();
    }

    /** @throws OperatorException if the download fails */
    public BundleContents.Item download(String platform, BlobDirectory blobs) {
        try {
            return new BundleContents.Item(
                    BundleContents.Kind.temporal,
                    TemporalDownload.archiveName(platform),
                    "",
                    "",
                    TemporalDownload.version(),
                    blobs.add(download.archive(platform)),
                    List.of());
        } catch (IOException e) {
            throw FailureKind.RUNTIME.error(
                    "download the Temporal server",
                    "",
                    FileFault.why(e),
                    "run the command again to resume, or pass --no-temporal if the site has a Temporal server",
                    e);
        }
    }

    /**
     * Installs the server from the bundle if local mode is about to need it.
     *
     * @throws OperatorException if the bundle is unusable
     */
    public void installIfMissing(PackageSources.Bundle named) {
        directories.create();
        LocalLock.with(directories.lock(), () -> {
            if (new LocalServer(console, directories).running().isEmpty()
                    && new TemporalProgram(console, directories).present().isEmpty()) {
                install(BundleFile.pinned(named.file(), named.digest()));
            }
            return null;
        });
    }

    private void install(BundleFile bundle) {
        var name = TemporalDownload.archiveName(TemporalDownload.platform());
        var archive = bundle.contents()
                .items(BundleContents.Kind.temporal)
                .filter(item -> item.name().equals(name))
                .findFirst();
        if (archive.isEmpty()) {
            console.warn("the bundle does not contain the Temporal server " + name);
            return;
        }
        console.err()
                .println("Installing the Temporal server " + TemporalDownload.version()
                        + " from the bundle (first use only)");
        try {
            download.unpack(bundle.bytes(archive.get().blob()));
        } catch (IOException e) {
            throw FailureKind.RUNTIME.error(
                    "install the Temporal server",
                    directories.temporalBinary().toString(),
                    FileFault.why(e),
                    "check the directory's permissions and free space, then try again",
                    e);
        }
    }
}
