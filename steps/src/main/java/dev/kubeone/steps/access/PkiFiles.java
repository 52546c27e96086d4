package dev.kubeone.steps.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.ScriptReport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Reads CAs and keys from the first control plane that has them, starting with the leader. */
public record PkiFiles(Hosts hosts) {
    private static final String PKI = "etc/kubernetes/pki/";
    private static final String CA_CERTIFICATE = PKI + "ca.crt";
    private static final String CA_KEY = PKI + "ca.key";
    private static final List<String> SHARED = List.of(
            CA_CERTIFICATE,
            CA_KEY,
            PKI + "sa.key",
            PKI + "sa.pub",
            PKI + "front-proxy-ca.crt",
            PKI + "front-proxy-ca.key",
            PKI + "etcd/ca.crt",
            PKI + "etcd/ca.key");

    /** Without this file, the Secrets in an etcd snapshot cannot be decrypted. */
    private static final String ENCRYPTION = "cfg/encryption-providers.yaml";

    private static final String WHAT = "read the cluster's CAs and keys";
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int OWNER_ONLY = 0600;

    /** The cluster CA in PEM format. */
    public record Ca(String certificates, Secret key) {}

    /** @throws OperatorException if no reachable control plane has the certificate and its key */
    public Ca ca(List<HostConfig> controlPlanes) {
        var files = read(controlPlanes, List.of(CA_CERTIFICATE, CA_KEY), "");
        return new Ca(text(files, CA_CERTIFICATE), new Secret(text(files, CA_KEY)));
    }

    /**
     * Returns a gzip-compressed tar archive with the paths and file modes of KubeOne's backup.
     *
     * @throws OperatorException if no reachable control plane has all files
     */
    public byte[] archive(List<HostConfig> controlPlanes) {
        var files = read(controlPlanes, SHARED, ENCRYPTION);
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
            for (var file : files.entrySet()) {
                var entry = new TarArchiveEntry(file.getKey());
                entry.setMode(OWNER_ONLY);
                entry.setModTime(0);
                entry.setSize(file.getValue().length);
                tar.putArchiveEntry(entry);
                tar.write(file.getValue());
                tar.closeArchiveEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("could not write an archive to memory", e);
        }
        return bytes.toByteArray();
    }

    private static String text(Map<String, byte[]> files, String name) {
        return new String(Objects.requireNonNull(files.get(name), name), UTF_8);
    }

    private Map<String, byte[]> read(List<HostConfig> controlPlanes, List<String> required, String encryption) {
        var failures = new ArrayList<OperatorException>();
        var leaderFirst = controlPlanes.stream().sorted(Comparator.comparing(host -> !host.isLeader()));
        for (var host : leaderFirst.toList()) {
            try {
                return read(host, required, encryption);
            } catch (HostException e) {
                failures.add(new OperatorException(HostFailures.of(WHAT, e), e));
            } catch (OperatorException e) {
                failures.add(e);
            }
        }
        throw failures.get(0);
    }

    private Map<String, byte[]> read(HostConfig host, List<String> required, String encryption) {
        var result = hosts.session(HostAddresses.of(host))
                .run(new Command(
                        "read-keys",
                        Script.file("access/read-keys.sh")
                                .with("access/api-server-files.sh")
                                .text(),
                        Map.of("FILES", String.join(" ", required), "ENCRYPTION", encryption),
                        LIMIT));
        if (!result.succeeded()) {
            throw new OperatorException(ScriptReport.failure(WHAT, host.displayName(), result));
        }
        var files = new TreeMap<String, byte[]>();
        result.stdout()
                .lines()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2 && (required.contains(words[0]) || words[0].equals(ENCRYPTION)))
                .forEach(words -> files.put(words[0], Base64.getDecoder().decode(words[1])));
        var missing = required.stream().filter(name -> !files.containsKey(name)).toList();
        if (!missing.isEmpty()) {
            throw missing(host, missing, missing.size() == required.size());
        }
        return files;
    }

    private static OperatorException missing(HostConfig host, List<String> names, boolean all) {
        return FailureKind.COMMAND_FAILED.error(
                WHAT,
                host.displayName(),
                all ? "/etc/kubernetes/pki has no CA" : "missing /" + String.join(", /", names),
                all
                        ? "install the cluster first: kubeone-client apply"
                        : "restore the missing files from a backup; the key of an external CA cannot be used");
    }
}
