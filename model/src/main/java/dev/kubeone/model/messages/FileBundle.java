package dev.kubeone.model.messages;

import dev.kubeone.catalog.limits.InputLimit;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The local files of a manifest, bundled by the client because the worker cannot read the client's disk.
 *
 * @param sha256 hex digest of the file names and contents in the addons directory, or "" for an empty bundle. Older
 *     clients used the digest of the archive
 * @param archive the addons directory as a base64 gzipped tar, with sorted entries and no timestamps or owners;
 *     sealed in a request
 * @param named files that the manifest references individually
 * @param credentials provider credentials by consumer, each sealed for the worker
 */
public record FileBundle(String sha256, String archive, NamedFiles named, Map<String, String> credentials) {
    /** The key for the credentials of the cloud controller manager and storage drivers. */
    public static final String CLOUD_CONTROLLER = "cloud-controller";

    /**
     * The key prefix for secrets used by addon templates. It is followed by the path in the template data:
     * "Credentials/HCLOUD_TOKEN", "CustomCredentials/KEY" or "Params/ADDON/KEY".
     */
    public static final String TEMPLATES = "template/";
    /** The key for the credentials used to provision machines, named as machine-controller expects. */
    public static final String MACHINE_CONTROLLER = "machine-controller";

    public static final FileBundle EMPTY = ofAddons("", "");

    /** The maximum total size before base64 encoding. Fits 32 MB of incompressible data in 2,000 files. */
    public static final int MAX_BYTES = InputLimit.PACKED.most();

    public FileBundle {
        credentials = Collections.unmodifiableMap(new TreeMap<>(credentials));
    }

    /** Creates a bundle with only the addons directory. */
    public static FileBundle ofAddons(String sha256, String archive) {
        return new FileBundle(sha256, archive, NamedFiles.NONE, Collections.emptyMap());
    }

    /** Returns a copy with the files that the manifest references. */
    public FileBundle with(NamedFiles files) {
        return new FileBundle(sha256, archive, files, credentials);
    }

    /** Returns a copy with the given sealed credentials. */
    public FileBundle withCredentials(Map<String, String> sealed) {
        return new FileBundle(sha256, archive, named, sealed);
    }

    /** Returns a copy in which the archive and each file are sealed, or opened. */
    public FileBundle withPacked(UnaryOperator<String> change) {
        return new FileBundle(
                sha256, archive.isEmpty() ? "" : change.apply(archive), named.withPacked(change), credentials);
    }

    /** The secrets used by templates, keyed by their path in the template data. */
    public Map<String, String> templateSecrets() {
        var secrets = new TreeMap<String, String>();
        credentials.forEach((name, reference) -> {
            if (name.startsWith(TEMPLATES)) {
                secrets.put(name.substring(TEMPLATES.length()), reference);
            }
        });
        return secrets;
    }

    /**
     * Returns the subset needed to render objects. Of the referenced files, only the CA bundle for pods is included,
     * and of the secrets, only those that templates use.
     */
    public FileBundle ofObjects(boolean directory) {
        var used = new TreeMap<>(credentials);
        used.keySet().removeIf(name -> !name.startsWith(TEMPLATES));
        return (directory ? ofAddons(sha256, archive) : EMPTY)
                .with(named.only(NamedFiles.CERTIFICATES))
                .withCredentials(used);
    }

    /** The size in bytes that counts toward {@link #MAX_BYTES}. */
    public int size() {
        return (archive.length()
                        + named.contents().values().stream()
                                .mapToInt(String::length)
                                .sum())
                / 4
                * 3;
    }

    public byte[] bytes() {
        return Base64.getDecoder().decode(archive);
    }
}
