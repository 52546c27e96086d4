package dev.kubeone.activities.kubernetes.addons;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.activities.kubernetes.objects.Metadata;
import dev.kubeone.activities.kubernetes.objects.ObjectComparison;
import dev.kubeone.catalog.objects.BadManifestException;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.model.json.Json;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.ApiVersionUtil;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** One revision of a Helm release, read from the Secret in which Helm stores it. Not thread-safe. */
final class Revision {
    /**
     * The field managers of our writes. The API server names a client after its binary, and Helm's library runs inside Java.
     * Unlike a mark, this is recorded with the revision's creation, and later revisions do not inherit it.
     */
    private static final Set<String> OUR_MANAGERS = Set.of("java", ApiNames.MANAGER);

    private static final String DATA = "release";
    private static final String SEPARATOR = "\n---";

    private final Secret secret;
    private @Nullable ObjectNode record;
    private @Nullable Documents manifest;

    Revision(Secret secret) {
        this.secret = secret;
    }

    /** @param unreadable documents that Helm's YAML parser accepts and ours does not */
    record Documents(List<KubeObject> objects, List<String> unreadable) {
        /** The text between YAML document markers. Each is parsed alone, so that an unreadable one does not hide the others. */
        private static List<String> texts(String text) {
            var texts = new ArrayList<String>();
            var lines = "\n" + text;
            var start = 0;
            for (var end = lines.indexOf(SEPARATOR); end >= 0; end = lines.indexOf(SEPARATOR, start)) {
                texts.add(lines.substring(start, end + 1));
                start = end + SEPARATOR.length();
            }
            texts.add(lines.substring(start));
            return texts;
        }

        static Documents of(String text) {
            var objects = new ArrayList<KubeObject>();
            var unreadable = new ArrayList<String>();
            for (var document : texts(text)) {
                try {
                    objects.addAll(Manifests.parse(document));
                } catch (BadManifestException e) {
                    unreadable.add(document);
                }
            }
            return new Documents(objects, unreadable);
        }
    }

    /** @param phase "" until Helm starts the hook; Helm records a success only with its next write */
    record Hook(KubeObject object, String phase, List<String> deletePolicies) {}

    Secret secret() {
        return secret;
    }

    String namespace() {
        return secret.getMetadata().getNamespace();
    }

    String release() {
        return Metadata.label(secret, "name");
    }

    int number() {
        return Integer.parseInt(Metadata.label(secret, "version"));
    }

    String status() {
        return Metadata.label(secret, "status");
    }

    boolean isDeployed() {
        return status().equals("deployed");
    }

    /** Whether an install, upgrade, rollback or uninstall is running on it, or was interrupted. */
    boolean isUnfinished() {
        return status().startsWith("pending-") || status().equals("uninstalling");
    }

    boolean isOurs() {
        return OUR_MANAGERS.contains(
                writer().map(ManagedFieldsEntry::getManager).orElse(""));
    }

    /** The client that last changed the revision's contents. */
    Optional<ManagedFieldsEntry> writer() {
        return secret.getMetadata().getManagedFields().stream()
                .filter(entry -> entry.getFieldsV1() != null
                        && Json.MAPPER
                                .valueToTree(entry.getFieldsV1())
                                .path("f:data")
                                .has("f:" + DATA))
                .findFirst();
    }

    /** The values that the client supplied, without the chart's defaults. */
    JsonNode values() {
        return record().path("config");
    }

    String description() {
        return record().at("/info/description").asText();
    }

    /** The objects of the release, without hooks and without the chart's {@code crds} directory. */
    Documents manifest() {
        if (manifest == null) {
            manifest = Documents.of(record().path("manifest").asText());
        }
        return manifest;
    }

    /** The manifest's version of an object in the cluster. */
    Optional<KubeObject> find(HasMetadata live) {
        var metadata = live.getMetadata();
        return manifest().objects().stream()
                .filter(each ->
                        each.kind().equals(live.getKind()) && each.name().equals(metadata.getName()))
                .filter(each -> Objects.equals(
                        ApiVersionUtil.trimGroupOrNull(each.apiVersion()),
                        ApiVersionUtil.trimGroupOrNull(live.getApiVersion())))
                .filter(each -> metadata.getNamespace() == null
                        || metadata.getNamespace().equals(namespaceOf(each)))
                .findFirst();
    }

    String namespaceOf(KubeObject object) {
        return object.namespace().isEmpty() ? namespace() : object.namespace();
    }

    List<Hook> hooks() {
        var hooks = new ArrayList<Hook>();
        for (var hook : record().path("hooks")) {
            var policies = hook.path("delete_policies")
                    .valueStream()
                    .map(JsonNode::asText)
                    .toList();
            Documents.of(hook.path("manifest").asText())
                    .objects()
                    .forEach(object -> hooks.add(
                            new Hook(object, hook.at("/last_run/phase").asText(), policies)));
        }
        return hooks;
    }

    /** The names of the objects in the chart's own {@code crds} directory. */
    Set<String> definitions() {
        return record().at("/chart/files")
                .valueStream()
                .filter(file -> file.path("name").asText().startsWith("crds/"))
                .map(file ->
                        new String(Base64.getDecoder().decode(file.path("data").asText()), StandardCharsets.UTF_8))
                .flatMap(text -> Documents.of(text).objects().stream())
                .map(KubeObject::name)
                .collect(Collectors.toSet());
    }

    /** Helm does not store the files of subcharts. */
    boolean hasSubcharts() {
        return !record().at("/chart/metadata/dependencies").isEmpty();
    }

    /** A merge patch of the Secret that makes this a failed revision. */
    String failed(String description) {
        var changed = record().deepCopy();
        changed.withObjectProperty("info").put("status", "failed").put("description", description);
        return patch(changed, "failed");
    }

    /** A merge patch of the Secret that replaces the manifest. */
    String withManifest(String text) {
        return patch(record().deepCopy().put("manifest", text), status());
    }

    /** The API server rejects it if the Secret has changed since it was read. */
    private String patch(ObjectNode changed, String status) {
        var patch = Json.MAPPER.createObjectNode();
        patch.putObject("metadata")
                .put("resourceVersion", secret.getMetadata().getResourceVersion())
                .putObject("labels")
                .put("status", status);
        patch.putObject("data").put(DATA, encode(changed));
        return patch.toString();
    }

    /** Helm stores gzipped JSON in base64, which the Secret encodes in base64 again. */
    private ObjectNode record() {
        if (record == null) {
            try {
                var stored = Base64.getDecoder().decode(secret.getData().getOrDefault(DATA, ""));
                record = Json.MAPPER.readValue(
                        new GZIPInputStream(
                                new ByteArrayInputStream(Base64.getDecoder().decode(stored))),
                        ObjectNode.class);
            } catch (IOException | IllegalArgumentException e) {
                // Without the cause, which may quote the release's values.
                throw new KubernetesClientException(
                        ObjectComparison.title(secret) + " is not a valid Helm release record");
            }
        }
        return record;
    }

    private static String encode(ObjectNode changed) {
        var bytes = new ByteArrayOutputStream();
        try (var zipped = new GZIPOutputStream(bytes)) {
            zipped.write(Json.MAPPER.writeValueAsBytes(changed));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Base64.getEncoder().encodeToString(Base64.getEncoder().encode(bytes.toByteArray()));
    }
}
