package dev.kubeone.client.images;

import dev.kubeone.manifests.images.ImageCopy;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.http.Http;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import land.oras.ContainerRef;
import land.oras.Descriptor;
import land.oras.Registry;
import land.oras.auth.AuthProvider;
import land.oras.auth.AuthStoreAuthenticationProvider;
import land.oras.auth.HttpClient;
import land.oras.auth.Scope;
import land.oras.auth.Scopes;
import land.oras.exception.OrasException;
import org.jspecify.annotations.Nullable;

/**
 * Copies images between registries for all platforms, preserving digests. Layers that already exist in the target are
 * skipped, so an interrupted copy can resume. Uses the credentials stored by {@code docker login}.
 */
public final class ImageMirror {
    static final Set<String> INDEXES = Set.of(
            "application/vnd.oci.image.index.v1+json", "application/vnd.docker.distribution.manifest.list.v2+json");

    private static final int CREATED = 201;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int PROXY_AUTHENTICATION = 407;

    private final Registry sources;
    private final Registry target;
    private final HttpClient http;
    private final AuthProvider logins = new AuthStoreAuthenticationProvider();

    /** @param insecure whether the target registry uses plain HTTP */
    public ImageMirror(boolean insecure) {
        try {
            // The library builds its own clients, from the JVM's defaults.
            Http.ofProcess().makeDefault();
        } catch (IOException e) {
            throw new OperatorException(
                    new Failure(
                            FailureKind.USAGE,
                            "copy images",
                            "",
                            String.valueOf(e.getMessage()),
                            "correct the setting"),
                    e);
        }
        http = HttpClient.Builder.builder().build();
        sources = Registry.builder().defaults().build();
        target = Registry.builder().defaults().withInsecure(insecure).build();
    }

    /**
     * Copies one image.
     *
     * @return false if the target already has the image with the same digest
     * @throws OperatorException if a registry rejects the request or does not respond
     */
    public boolean copy(ImageCopy image) {
        var from = ContainerRef.parse(image.from());
        var to = ContainerRef.parse(image.to());
        var wanted = digest(sources, from, image.from());
        if (wanted == null) {
            throw failure(FailureKind.RUNTIME, image.from(), "image not found", "check the version");
        }
        if (wanted.equals(digest(target, to, image.to()))) {
            return false;
        }
        try {
            copy(from, to);
        } catch (OrasException refused) {
            throw failure(refused, image.to());
        }
        var copied = digest(target, to, image.to());
        if (!wanted.equals(copied)) {
            throw failure(
                    FailureKind.RUNTIME,
                    image.to(),
                    "the copy has digest " + copied + ", but " + image.from() + " has " + wanted,
                    "run the command again; if the error persists, the registry modifies pushed images");
        }
        return true;
    }

    /** Pushes an index after the manifests it references, so clients never see a partial image. */
    private void copy(ContainerRef from, ContainerRef to) {
        var type = sources.getDescriptor(from).getMediaType();
        if (INDEXES.contains(type)) {
            var index = sources.getIndex(from);
            for (var each : index.getManifests()) {
                copy(from.withDigest(each.getDigest()), to.withDigest(each.getDigest()));
            }
            put(to, type, index.getJson());
            return;
        }
        var manifest = sources.getManifest(from);
        copyBlob(from, to, manifest.getConfig());
        manifest.getLayers().forEach(layer -> copyBlob(from, to, layer));
        put(to, type, manifest.getJson());
    }

    /** Skips the upload if the blob already exists. */
    private void copyBlob(ContainerRef from, ContainerRef to, Descriptor blob) {
        var digest = blob.getDigest();
        target.pushBlob(
                to.withDigest(digest), blob.getSize(), () -> sources.fetchBlob(from.withDigest(digest)), Map.of());
    }

    /**
     * Pushes a manifest with its original media type. The library would label Docker manifests, which most Kubernetes
     * images use, as OCI manifests, and registries reject that.
     */
    private void put(ContainerRef to, String type, String json) {
        var address =
                URI.create(target.getScheme() + "://" + to.forRegistry(target).getManifestsPath(target));
        var answer = http.put(
                address,
                json.getBytes(StandardCharsets.UTF_8),
                Map.of("Content-Type", type),
                Scopes.of(to, Scope.PULL, Scope.PUSH),
                logins);
        if (answer.statusCode() != CREATED) {
            throw new OrasException(answer);
        }
    }

    /** Returns the client that reads images, which uses plain HTTP if the target does and the image is there. */
    Registry reader(boolean fromTarget) {
        return fromTarget ? target : sources;
    }

    static @Nullable String digest(Registry registry, ContainerRef reference, String name) {
        try {
            return registry.getDescriptor(reference).getDigest();
        } catch (OrasException refused) {
            if (Objects.equals(refused.getStatusCode(), NOT_FOUND)) {
                return null;
            }
            throw failure(refused, name);
        }
    }

    static OperatorException failure(OrasException refused, String image) {
        var status = Objects.requireNonNullElse(refused.getStatusCode(), 0);
        if (status == UNAUTHORIZED || status == FORBIDDEN) {
            return failure(
                    FailureKind.CREDENTIALS,
                    image,
                    "the registry denied access (HTTP " + status + ")",
                    "log in: docker login " + image.substring(0, image.indexOf('/')));
        }
        if (status == PROXY_AUTHENTICATION) {
            return failure(
                    FailureKind.CREDENTIALS,
                    image,
                    "the proxy requires a password (HTTP 407), which this command cannot send",
                    "use a proxy without authentication, or copy the images to your registry with another tool; "
                            + "kubeone-client config images list prints them");
        }
        var cause = refused.getCause() == null ? refused : refused.getCause();
        return failure(
                FailureKind.RUNTIME,
                image,
                Http.untrusted(cause).orElseGet(() -> Objects.requireNonNullElse(cause.getMessage(), cause.toString())),
                "run the command again to resume the copy");
    }

    static OperatorException failure(FailureKind kind, String image, String why, String next) {
        return new OperatorException(kind, "copy an image", image, why, next);
    }
}
