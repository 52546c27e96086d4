package dev.kubeone.steps.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.steps.rotation.KeySet;
import dev.kubeone.steps.snapshots.BackupContents;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files of a backup that a restore puts on hosts. Paths are relative to /etc/kubernetes/pki. */
record ArchivedFiles(BackupContents contents) {
    static final String ENCRYPTION = "kubeone/encryption.yaml";

    private static final String PKI = "/etc/kubernetes/pki/";
    private static final String ROTATION = "kubeone/rotation/";
    private static final String END = "-----END CERTIFICATE-----";
    private static final List<String> CAS = List.of("ca.crt", "front-proxy-ca.crt", "etcd/ca.crt");
    private static final List<String> KEYS = List.of("ca.key", "front-proxy-ca.key", "etcd/ca.key", "sa.key", "sa.pub");

    /** Returns "" if the backup lacks the file. */
    String text(String path) {
        return contents.file(PKI + path).map(bytes -> new String(bytes, UTF_8)).orElse("");
    }

    Optional<EncryptionFile> encryption() {
        return contents.file(contents.backup().encryptionConfig())
                .map(bytes -> EncryptionFile.of(new String(bytes, UTF_8)));
    }

    Optional<KeySet> caRotation() {
        return Stream.of(KeySet.TRUSTED, KeySet.SWITCHED)
                .filter(keys -> !text("ca.crt").isEmpty()
                        && text(ROTATION + keys.word() + "/ca.crt").equals(text("ca.crt")))
                .findFirst();
    }

    /** The controller manager that kubeadm init starts cannot sign with a rotation's bundle, so it gets the signing CAs. */
    Map<String, byte[]> forNewHost() {
        var files = all();
        if (CAS.stream().allMatch(path -> Identity.blocks(text(path)).size() > 1)) {
            CAS.forEach(path ->
                    files.put(path, (text(path).substring(0, text(path).indexOf(END)) + END + "\n").getBytes(UTF_8)));
        }
        return files;
    }

    /** A control plane keeps its own credentials and rotation. */
    Map<String, byte[]> forControlPlane() {
        var files = all();
        files.keySet().removeIf(path -> CAS.contains(path) || KEYS.contains(path) || path.startsWith(ROTATION));
        return files;
    }

    private Map<String, byte[]> all() {
        var files = new TreeMap<String, byte[]>();
        contents.files().forEach((path, content) -> {
            if (path.startsWith(PKI)) {
                files.put(path.substring(PKI.length()), content);
            }
        });
        contents.file(contents.backup().encryptionConfig()).ifPresent(content -> files.put(ENCRYPTION, content));
        return files;
    }
}
