package dev.kubeone.client.images;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BlobDirectory;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.manifests.bundle.BundleLayout;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.manifest.RegistryConfiguration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import land.oras.ContainerRef;
import land.oras.Registry;
import land.oras.exception.OrasException;

/** Downloads images for a bundle, for some architectures and with their digests preserved. Blobs that are present are skipped. */
final class ImageDownload {
    private static final JsonMapper JSON = new JsonMapper();

    private final RegistryConfiguration own;
    private final ImageMirror mirror;
    private final List<String> architectures;
    private final BlobDirectory blobs;

    ImageDownload(RegistryConfiguration own, List<String> architectures, BlobDirectory blobs) {
        this.own = own;
        this.mirror = new ImageMirror(own.insecureRegistry());
        this.architectures = architectures;
        this.blobs = blobs;
    }

    /** @throws OperatorException if the registry fails, or the image has none of the architectures */
    BundleContents.Image image(String name) {
        try {
            var registry =
                    mirror.reader(!own.overwriteRegistry().isEmpty() && name.startsWith(own.overwriteRegistry() + "/"));
            var reference = ContainerRef.parse(name);
            var digest = ImageMirror.digest(registry, reference, name);
            if (digest == null) {
                throw ImageMirror.failure(FailureKind.MANIFEST, name, "image not found", "correct its name or version");
            }
            var image = download(name, registry, reference.withDigest(digest));
            if (image.blobs().isEmpty()) {
                throw ImageMirror.failure(
                        FailureKind.MANIFEST,
                        name,
                        "the image has no variant for " + String.join(" or ", architectures),
                        "use another image, or correct packageSources.bundle.architectures");
            }
            return image;
        } catch (OrasException refused) {
            throw ImageMirror.failure(refused, name);
        } catch (IOException | IllegalArgumentException e) {
            throw ImageMirror.failure(FailureKind.RUNTIME, name, FileFault.why(e), "run the command again to resume");
        }
    }

    private BundleContents.Image download(String name, Registry registry, ContainerRef reference) throws IOException {
        var type = registry.getDescriptor(reference).getMediaType();
        var root = stored(
                ImageMirror.INDEXES.contains(type)
                        ? registry.getIndex(reference).getJson()
                        : registry.getManifest(reference).getJson(),
                reference);
        var variants = new TreeMap<String, List<Blob>>();
        for (var architecture : architectures) {
            var manifest = ImageMirror.INDEXES.contains(type)
                    ? variant(registry, reference, root, architecture)
                    : single(registry, reference, root, architecture);
            if (manifest.isPresent()) {
                var all = new LinkedHashSet<>(List.of(root, manifest.get()));
                var tree = json(manifest.get());
                all.add(fetched(registry, reference, tree.path("config")));
                for (var layer : tree.path("layers")) {
                    all.add(fetched(registry, reference, layer));
                }
                variants.put(architecture, List.copyOf(all));
            }
        }
        return new BundleContents.Image(name, type, root, variants);
    }

    /** Selects the manifest that containerd does, which is the first for the architecture's baseline. */
    private Optional<Blob> variant(Registry registry, ContainerRef reference, Blob index, String architecture)
            throws IOException {
        for (var entry : json(index).path("manifests")) {
            var platform = entry.path("platform");
            if (isFor(platform, architecture)
                    && platform.path("variant").asText().matches("|v1|v8")) {
                var manifest = reference.withDigest(BundleLayout.blobOf(entry).digest());
                return Optional.of(stored(registry.getManifest(manifest).getJson(), manifest));
            }
        }
        return Optional.empty();
    }

    private Optional<Blob> single(Registry registry, ContainerRef reference, Blob manifest, String architecture)
            throws IOException {
        var config = json(fetched(registry, reference, json(manifest).path("config")));
        return Optional.of(manifest).filter(any -> isFor(config, architecture));
    }

    private static boolean isFor(JsonNode platform, String architecture) {
        return platform.path("os").asText().equals("linux")
                && platform.path("architecture").asText().equals(architecture);
    }

    private Blob stored(String json, ContainerRef reference) throws IOException {
        var blob = blobs.add(json.getBytes(StandardCharsets.UTF_8));
        if (!blob.digest().equals(reference.getDigest())) {
            throw new IOException(
                    "the manifest has the digest " + blob.digest() + " instead of " + reference.getDigest());
        }
        return blob;
    }

    private Blob fetched(Registry registry, ContainerRef reference, JsonNode descriptor) throws IOException {
        var blob = BundleLayout.blobOf(descriptor);
        blobs.require(blob, () -> registry.fetchBlob(reference.withDigest(blob.digest())));
        return blob;
    }

    private JsonNode json(Blob blob) throws IOException {
        return JSON.readTree(blobs.file(blob).toFile());
    }
}
