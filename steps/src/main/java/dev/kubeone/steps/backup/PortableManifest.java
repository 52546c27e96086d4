package dev.kubeone.steps.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.catalog.releases.KubernetesVersion;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.manifests.writing.ManifestWriter;
import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.secret.FreeValue;
import dev.kubeone.model.secret.SecretRef;
import dev.kubeone.model.secret.SudoPasswords;
import dev.kubeone.steps.secrets.Secrets;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Rewrites a manifest and its files so that they depend on neither this worker's key nor the operator's machine. */
final class PortableManifest {

    /** These fields accept only a reference, and a login is often valid far beyond the cluster. */
    private static final Set<String> LOGINS = Set.of("sudoPassword", "sshPrivateKeyPassphrase");

    private final Secrets secrets;
    private final JsonNode tree;
    private final Map<String, byte[]> files = new TreeMap<>();
    private final Set<String> missing = new TreeSet<>();

    /** @param content opened; it may lack files */
    PortableManifest(UserContent content, Secrets secrets) {
        this.secrets = secrets;
        this.tree = ManifestWriter.unmasked(content.manifest());
        unseal(tree);
        NamedFile.paths(content.manifest()).forEach((field, path) -> add(field, path, content.files()));
        if (tree.at("/packageSources/bundle") instanceof ObjectNode bundle) {
            bundle.put("file", lastPart(bundle.path("file").asText()));
        }
    }

    /** Returns the files that the manifest names, by their paths relative to it. */
    Map<String, byte[]> files() {
        return files;
    }

    /** @param backedUp the cluster's version, which replaces one that could not run its data */
    String yaml(String backedUp) {
        var versions = tree.withObject("/versions");
        KubernetesVersion.parse(backedUp)
                .flatMap(data -> KubernetesVersion.parse(
                                versions.path("kubernetes").asText())
                        .map(wanted -> wanted.minorsAheadOf(data)))
                .filter(ahead -> ahead < 0 || ahead > 1)
                .ifPresent(any -> versions.put("kubernetes", backedUp));
        return (files.isEmpty() ? "" : "# restore --file extracts the files that this manifest names next to it.\n")
                + (missing.isEmpty() ? "" : "# The archive lacks the values of: " + String.join(", ", missing) + "\n")
                + ManifestWriter.yaml(tree);
    }

    private void unseal(JsonNode node) {
        if (node instanceof ObjectNode object) {
            for (var key : object.propertyStream().map(Map.Entry::getKey).toList()) {
                unsealed(key, object.get(key))
                        .ifPresentOrElse(value -> object.set(key, value), () -> object.remove(key));
            }
        } else if (node instanceof ArrayNode list) {
            for (var n = 0; n < list.size(); n++) {
                list.set(n, unsealed("a list", list.get(n)).orElseThrow());
            }
        }
    }

    /** Returns the reference behind a sealed value, or else what the user wrote. Empty for a login that has no reference. */
    private Optional<JsonNode> unsealed(String key, JsonNode value) {
        var text = value.asText();
        if (!SecretRef.SEALED_IN_TEXT.matcher(text).matches()) {
            unseal(value);
            return Optional.of(value);
        }
        var reference = SecretRef.origin(text).filter(origin -> !origin.equals(SudoPasswords.PROMPT));
        if (reference.isEmpty() && LOGINS.contains(key)) {
            missing.add(key);
            return Optional.empty();
        }
        return Optional.of(TextNode.valueOf(reference.orElseGet(() -> literal(key, text))));
    }

    /** A schedule can outlive the key for which its manifest was sealed, and must still take backups. */
    private String literal(String key, String sealed) {
        try {
            return new FreeValue(FreeValue.Kind.TEXT, secrets.resolve(sealed).reveal()).explicit();
        } catch (OperatorException otherKey) {
            missing.add(key);
            return sealed;
        }
    }

    private void add(String field, String path, FileBundle bundle) {
        var addons = field.equals(NamedFile.ADDONS);
        var text = addons
                ? Optional.of(bundle.archive()).filter(packed -> !packed.isEmpty())
                : bundle.named().text(field);
        if (text.isEmpty()) {
            missing.add(field);
            return;
        }
        var place = place(field, path);
        if (addons) {
            unpack(bundle.bytes(), name -> place + "/" + name);
        } else if (!field.endsWith(".chart")) {
            files.put(place, text.get().getBytes(UTF_8));
        } else {
            var chart =
                    Base64.getDecoder().decode(text.get().substring(text.get().indexOf(',') + 1));
            if (place.endsWith(".tgz")) {
                files.put(place, chart);
            } else {
                unpack(chart, name -> place + name.substring(name.indexOf('/')));
            }
        }
    }

    /** A path below the manifest's directory stays as it is, because it is part of the manifest's digest. */
    private String place(String field, String path) {
        var normal = Path.of(path).normalize();
        if (!normal.isAbsolute()
                && !normal.startsWith("..")
                && !path.startsWith("~")
                && !normal.toString().isEmpty()) {
            return normal.toString();
        }
        var words = field.replaceAll("\\W+", "/");
        var place = field.equals(NamedFile.ADDONS) ? "addons" : words.replace('/', '-') + "/" + lastPart(path);
        var pointer = JsonPointer.compile("/" + words);
        tree.withObject(pointer.head()).put(pointer.last().getMatchingProperty(), place);
        return place;
    }

    private static String lastPart(String path) {
        return path.replaceAll("[/.]+$", "").replaceFirst(".*/", "").replaceFirst("^$", "chart");
    }

    private void unpack(byte[] archive, UnaryOperator<String> place) {
        try (var tar =
                new TarArchiveInputStream(new GZIPInputStream(new ByteArrayInputStream(archive)), UTF_8.name())) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (entry.isFile()) {
                    files.put(place.apply(entry.getName()), tar.readAllBytes());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("could not unpack the manifest's files", e);
        }
    }
}
