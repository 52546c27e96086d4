package dev.kubeone.steps.apiserver;

import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.NamedFiles;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes the audit log to files on the host, using the default policy or a user-supplied one. */
final class AuditLog implements ApiServerFeature {
    private static final Content OWN = Content.named(NamedFile.AUDIT_POLICY);

    @Override
    public boolean wanted(Features features) {
        return features.staticAuditLog().enable();
    }

    @Override
    public List<String> flagPrefixes() {
        return List.of("audit-");
    }

    @Override
    public Map<String, String> flags(KubeOneCluster manifest) {
        var log = manifest.features().staticAuditLog().config();
        return Map.of(
                "audit-policy-file",
                AuditPolicy.PATH,
                "audit-log-path",
                log.logPath(),
                "audit-log-maxage",
                String.valueOf(log.logMaxAge()),
                "audit-log-maxbackup",
                String.valueOf(log.logMaxBackup()),
                "audit-log-maxsize",
                String.valueOf(log.logMaxSize()));
    }

    @Override
    public Stream<Mount> mounts(KubeOneCluster manifest) {
        var path = manifest.features().staticAuditLog().config().logPath();
        var directory = path.substring(0, path.lastIndexOf('/'));
        return Stream.of(
                new Mount("audit-policy", AuditPolicy.PATH, true, "File"),
                new Mount("audit-log", directory.isEmpty() ? "/" : directory, false, "DirectoryOrCreate"));
    }

    @Override
    public Stream<HostFile> files() {
        return Stream.of(new HostFile(AuditPolicy.PATH, new Policy(), ""));
    }

    /** The default policy, unless the user supplies one. */
    private static final class Policy implements Content {
        @Override
        public String text(KubeOneCluster manifest, NamedFiles files) {
            return ours(manifest) ? AuditPolicy.text() : OWN.text(manifest, files);
        }

        @Override
        public String digest(KubeOneCluster manifest, NamedFiles files) {
            return ours(manifest) ? NamedFiles.digest(AuditPolicy.text()) : OWN.digest(manifest, files);
        }

        private static boolean ours(KubeOneCluster manifest) {
            return manifest.features()
                    .staticAuditLog()
                    .config()
                    .policyFilePath()
                    .isEmpty();
        }
    }
}
