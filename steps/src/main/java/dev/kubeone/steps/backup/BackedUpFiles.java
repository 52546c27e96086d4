package dev.kubeone.steps.backup;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.snapshots.StoredObject;
import dev.kubeone.steps.step.ScriptReport;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The files and versions that a backup takes from a control plane.
 *
 * @param files contents by absolute host path
 */
record BackedUpFiles(
        Map<String, byte[]> files,
        String encryptionConfig,
        String caHash,
        String clusterUid,
        String kubernetesVersion,
        String etcdVersion) {

    private static final String WHAT = "read the cluster's CAs and keys";
    private static final String PKI = "/etc/kubernetes/pki/";
    private static final List<String> REQUIRED = List.of(
            PKI + "ca.crt",
            PKI + "ca.key",
            PKI + "sa.key",
            PKI + "sa.pub",
            PKI + "front-proxy-ca.crt",
            PKI + "front-proxy-ca.key",
            PKI + "etcd/ca.crt",
            PKI + "etcd/ca.key");

    /** @throws OperatorException of kind ETCD if this host lacks a file, so that the next member is tried */
    static BackedUpFiles read(HostSession session) {
        var host = session.address().name();
        var result = session.run(new Command(
                "read-backup-files",
                Script.file("backup/read-backup-files.sh")
                        .with("access/api-server-files.sh", "etcd/etcd.sh", "backup/identity.sh", "pki/user-files.sh")
                        .text(),
                Map.of("FILES", String.join(" ", REQUIRED)),
                Duration.ofSeconds(30)));
        if (!result.succeeded()) {
            var failure = ScriptReport.failure(WHAT, host, result);
            throw FailureKind.ETCD.error(WHAT, host, failure.why(), failure.next());
        }
        var files = new TreeMap<String, byte[]>();
        var values = new TreeMap<String, String>();
        result.stdout().lines().map(line -> line.split(" ", 3)).forEach(words -> {
            if (words.length == 3 && words[0].equals("file")) {
                files.put(words[2], Base64.getDecoder().decode(words[1]));
            } else if (words.length == 3 && words[0].equals("value")) {
                values.put(words[1], words[2]);
            }
        });
        var missing = REQUIRED.stream().filter(path -> !files.containsKey(path)).toList();
        if (!missing.isEmpty()) {
            throw FailureKind.ETCD.error(
                    WHAT,
                    host,
                    "missing " + String.join(", ", missing),
                    "copy the missing files from another control plane");
        }
        return new BackedUpFiles(
                files,
                values.getOrDefault("encryptionConfig", ""),
                values.getOrDefault("caHash", ""),
                StoredObject.uid(values.getOrDefault("namespace", "")),
                values.getOrDefault("kubernetesVersion", ""),
                values.getOrDefault("etcdVersion", ""));
    }

    @Override
    public String toString() {
        return files.keySet().toString();
    }
}
