package dev.kubeone.transfer.registry;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.model.digest.Sha256;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;

/** A manifest or an index, with the bytes that its digest covers. */
public final class OciManifest {
    private static final List<String> INDEXES = List.of(
            "application/vnd.oci.image.index.v1+json", "application/vnd.docker.distribution.manifest.list.v2+json");

    /** Registries hide or convert a manifest whose type a request does not list. */
    static final String ACCEPTED = String.join(", ", INDEXES)
            + ", application/vnd.oci.image.manifest.v1+json, application/vnd.docker.distribution.manifest.v2+json";

    private final byte[] content;
    private final JsonNode tree;
    private final String mediaType;

    OciManifest(HttpResponse<byte[]> response) throws IOException {
        tree = RegistryAccess.json(response);
        content = response.body();
        mediaType = tree.path("mediaType")
                .asText(response.headers().firstValue("Content-Type").orElse("").replaceFirst(";.*", ""));
    }

    public byte[] content() {
        return content.clone();
    }

    public String mediaType() {
        return mediaType;
    }

    /** Is computed, because Amazon ECR sends no header with it. */
    public String digest() {
        return "sha256:" + Sha256.hex(content);
    }

    public boolean isIndex() {
        return INDEXES.contains(mediaType);
    }

    /** Returns the descriptors of an index. */
    public List<JsonNode> manifests() {
        return tree.path("manifests").valueStream().toList();
    }

    public JsonNode config() {
        return tree.path("config");
    }

    /** Omits the layers that registries do not store, such as the base of older Windows images. */
    public List<JsonNode> layers() {
        return tree.path("layers")
                .valueStream()
                .filter(layer -> !layer.path("mediaType").asText().matches(".*\\.(foreign|nondistributable)\\..*"))
                .toList();
    }
}
