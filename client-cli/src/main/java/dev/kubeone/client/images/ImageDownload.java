package dev.kubeone.client.images;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BlobDirectory;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.manifests.bundle.BundleLayout;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.manifest.RegistryConfiguration;
import dev.kubeone.transfer.registry.OciManifest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;

/** Downloads images for a bundle, for some architectures and with their digests preserved. Blobs that are present are skipped. */
final class ImageDownload {

    private final Registries registries;
    private final RegistryConfiguration own;
    private final List<String> architectures;
    private final BlobDirectory blobs;

    ImageDownload(ConsoleContext console, RegistryConfiguration own, List<String> architectures, BlobDirectory blobs) {
        this.registries = new Registries(console);
        this.own = own;
        this.architectures = architectures;
        this.blobs = blobs;
    }

    /** @throws OperatorException if the registry fails, or the image has none of the architectures */
    BundleContents.Image image(String name) {
        try {
            var image = download(
                    name,
                    registries.source(name, own.insecureRegistry() && name.startsWith(own.overwriteRegistry() + "/")));
            if (image.blobs().isEmpty()) {
                throw Registries.failure(
                        FailureKind.MANIFEST,
                        name,
                        "the image has no variant for " + String.join(" or ", architectures),
                        "use another image, or correct packageSources.bundle.architectures");
            }
            return image;
        } catch (IOException e) {
            throw Registries.failure(e, name, FailureKind.MANIFEST);
        } catch (IllegalArgumentException e) {
            throw Registries.failure(FailureKind.MANIFEST, name, FileFault.why(e), "use another image");
        }
    }

    private BundleContents.Image download(String name, Registries.Source source) throws IOException {
        var root = blobs.add(source.root().content());
        var variants = new TreeMap<String, List<Blob>>();
        for (var architecture : architectures) {
            var all = new LinkedHashSet<>(List.of(root));
            for (var manifest : manifests(source, architecture)) {
                all.add(blobs.add(manifest.content()));
                all.add(fetched(source, manifest.config()));
                for (var layer : manifest.layers()) {
                    all.add(fetched(source, layer));
                }
                variants.put(architecture, List.copyOf(all));
            }
        }
        return new BundleContents.Image(name, source.root().mediaType(), root, variants);
    }

    /** containerd imports every manifest for the architecture's baseline, and an index may have several. */
    private List<OciManifest> manifests(Registries.Source source, String architecture) throws IOException {
        var root = source.root();
        if (!root.isIndex()) {
            var config = Json.MAPPER.readTree(
                    blobs.file(fetched(source, root.config())).toFile());
            return isFor(config, architecture) ? List.of(root) : List.of();
        }
        var manifests = new ArrayList<OciManifest>();
        for (var entry : root.manifests()) {
            var platform = entry.path("platform");
            if (isFor(platform, architecture)
                    && platform.path("variant").asText().matches("|v1|v8")) {
                manifests.add(
                        source.repository().manifest(BundleLayout.blobOf(entry).digest()));
            }
        }
        return manifests;
    }

    private static boolean isFor(JsonNode platform, String architecture) {
        return platform.path("os").asText().equals("linux")
                && platform.path("architecture").asText().equals(architecture);
    }

    private Blob fetched(Registries.Source source, JsonNode descriptor) throws IOException {
        var blob = BundleLayout.blobOf(descriptor);
        blobs.require(blob, () -> source.repository().blob(blob.digest()));
        return blob;
    }
}
