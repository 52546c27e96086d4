package dev.kubeone.client.images;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.local.BundledTemporal;
import dev.kubeone.client.local.Launcher;
import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BlobDirectory;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.manifests.bundle.BundleLayout;
import dev.kubeone.manifests.bundle.BundleOrder;
import dev.kubeone.manifests.images.ClusterImages;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.PackageSources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/** Creates a bundle. Downloads are kept in the directory FILE.parts until the archive is complete. */
public record BundleCreation(ConsoleContext console, ManifestFile file, PackageSources.Bundle wanted) {
    private static final int IMAGES_AT_ONCE = 4;

    /**
     * Returns the digest.
     *
     * @param from the version that the cluster runs before an upgrade, or ""
     * @throws OperatorException if a source fails or the file cannot be written
     */
    public String create(Path output, String from, boolean withTemporal) {
        var parts = output.resolveSibling(output.getFileName() + ".parts");
        try {
            if (Files.isDirectory(output)) {
                throw new IOException("it is a directory");
            }
            var sealed = file.sealed(Map.of(), () -> BundleOrder::wrapped);
            var order = new BundleOrder(
                    sealed.manifest(),
                    sealed.files(),
                    from,
                    Files.createDirectories(parts).toString());
            var answer = prepare(order);
            answer.versions()
                    .forEach(version -> ClusterImages.unknownTagsWarning(version)
                            .ifPresent(warning -> say("warning: " + warning
                                    + ". Add those that differ to packageSources.bundle.images.")));
            var images = images(answer.images(), order.blobs());
            var items = new ArrayList<>(answer.items());
            for (var platform : withTemporal ? BundledTemporal.platforms(wanted.architectures()) : List.<String>of()) {
                items.add(new BundledTemporal(console).download(platform, order.blobs()));
                say("Temporal server for " + platform);
            }
            var digest = BundleLayout.write(
                    new BundleContents(answer.versions(), wanted.systems(), wanted.architectures(), images, items),
                    order.blobs(),
                    output);
            order.blobs().delete();
            return digest;
        } catch (IOException e) {
            throw FailureKind.RUNTIME.error(
                    "write the bundle",
                    output.toString(),
                    FileFault.why(e),
                    "check the path, and that its disk has room for twice the bundle; then run the command again to resume",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw FailureKind.CANCELLED.error(
                    "create the bundle", "", "interrupted", "run the command again to resume");
        }
    }

    private BundleOrder.Answer prepare(BundleOrder order) throws IOException, InterruptedException {
        var worker = Launcher.worker(console)
                .orElseThrow(() -> FailureKind.USAGE.error(
                        "create the bundle",
                        "",
                        "kubeone-worker, which renders charts and addons, was not found",
                        "use the client of a complete installation, or set KUBEONE_HOME"));
        var builder = new ProcessBuilder(worker.toString(), "--prepare-bundle").redirectErrorStream(true);
        builder.environment().putAll(console.environment());
        var process = builder.start();
        try (var output = process.inputReader(StandardCharsets.UTF_8)) {
            order.write(process.getOutputStream());
            for (var line = output.readLine(); line != null; line = output.readLine()) {
                var failure = BundleOrder.failure(line);
                if (failure.isPresent()) {
                    throw new OperatorException(failure.get());
                }
                say(line);
            }
            if (process.waitFor() != 0) {
                throw new IllegalStateException("kubeone-worker exited with code " + process.exitValue());
            }
            return order.answer();
        } finally {
            process.destroy();
        }
    }

    private List<BundleContents.Image> images(List<String> names, BlobDirectory blobs) throws InterruptedException {
        var download =
                new ImageDownload(console, file.manifest().registryConfiguration(), wanted.architectures(), blobs);
        var threads = Executors.newFixedThreadPool(IMAGES_AT_ONCE);
        try {
            var images = new ArrayList<BundleContents.Image>();
            for (var pending : names.stream()
                    .map(name -> threads.submit(() -> download.image(name)))
                    .toList()) {
                var image = pending.get();
                images.add(image);
                var only = image.blobs().keySet().containsAll(wanted.architectures())
                        ? ""
                        : ", only for " + String.join(", ", image.blobs().keySet());
                say("image " + images.size() + " of " + names.size() + ": " + image.name() + " ("
                        + Blob.megabytes(Blob.total(image.all())) + only + ")");
            }
            return images;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof OperatorException failure) {
                throw failure;
            }
            throw new IllegalStateException("unexpected error while downloading an image", e);
        } finally {
            threads.shutdownNow();
        }
    }

    private void say(String line) {
        console.err().println(line);
    }
}
