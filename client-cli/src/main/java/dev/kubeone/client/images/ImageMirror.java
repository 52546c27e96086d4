package dev.kubeone.client.images;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.manifests.images.ImageCopy;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.transfer.registry.OciManifest;
import dev.kubeone.transfer.registry.OciRepository;
import java.io.IOException;
import java.util.stream.Stream;

/**
 * Copies images between registries for all platforms, preserving digests. Layers that already exist in the target are
 * skipped, so an interrupted copy can resume.
 */
public final class ImageMirror {
    private final Registries registries;
    private final boolean insecure;

    /** @param insecure whether the target registry uses plain HTTP */
    public ImageMirror(ConsoleContext console, boolean insecure) {
        this.registries = new Registries(console);
        this.insecure = insecure;
    }

    /**
     * Copies one image.
     *
     * @return false if the target already has the image with the same digest
     * @throws OperatorException if a registry rejects the request or does not respond
     */
    public boolean copy(ImageCopy image) {
        var source = read(image, () -> registries.source(image.from(), false));
        try {
            var to = registries.target(image.to(), insecure);
            var wanted = source.root().digest();
            if (wanted.equals(to.repository().digest(to.reference()))) {
                return false;
            }
            copy(image, source.repository(), source.root(), to.repository(), to.reference());
            var copied = to.repository().digest(to.reference());
            if (!wanted.equals(copied)) {
                throw Registries.failure(
                        FailureKind.RUNTIME,
                        image.to(),
                        "the copy has digest " + copied + ", but " + image.from() + " has " + wanted,
                        "run the command again; if the error persists, the registry modifies pushed images");
            }
            return true;
        } catch (IOException e) {
            throw Registries.failure(e, image.to(), FailureKind.RUNTIME);
        }
    }

    /** Pushes a manifest after what it references, so clients never see a partial image. */
    private static void copy(
            ImageCopy image, OciRepository from, OciManifest manifest, OciRepository to, String reference)
            throws IOException {
        for (var each : manifest.manifests()) {
            var digest = each.path("digest").asText();
            copy(image, from, read(image, () -> from.manifest(digest)), to, digest);
        }
        if (!manifest.isIndex()) {
            for (var blob : Stream.concat(Stream.of(manifest.config()), manifest.layers().stream())
                    .toList()) {
                var digest = blob.path("digest").asText();
                to.copyBlob(digest, blob.path("size").asLong(), () -> read(image, () -> from.blob(digest)));
            }
        }
        to.put(reference, manifest);
    }

    private interface Request<T> {
        T get() throws IOException;
    }

    /** Its failures name the source, whose login and limits differ from the target's. */
    private static <T> T read(ImageCopy image, Request<T> request) {
        try {
            return request.get();
        } catch (IOException e) {
            throw Registries.failure(e, image.from(), FailureKind.RUNTIME);
        }
    }
}
