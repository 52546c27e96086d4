package dev.kubeone.model.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request about a cluster's backups.
 *
 * @param name the backup, or "" if the action has none; for LIST, "latest" lists only what that name may select
 * @param manifest null unless the action connects to hosts
 * @param recipients age public keys: the operators' for SET_RECIPIENTS and IMPORT, or a temporary one that protects a
 *     SNAPSHOT in transit
 * @param sealedFileKey for IMPORT and IMPORT_SNAPSHOT, the key of that one file, sealed for the worker
 * @param files for CREATE, those of the manifest; null to archive the manifest that ran last
 */
public record BackupRequest(
        Action action,
        String cluster,
        String name,
        @Nullable KubeOneCluster manifest,
        List<String> recipients,
        String sealedFileKey,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable FileBundle files) {

    /** The encryption context of {@link #sealedFileKey}. */
    public static final String FILE_KEY = "the key of a backup archive";

    /** What to do. */
    public enum Action {
        LIST("list the backups", false),
        /** Without a manifest, the hosts are those that the worker knows. */
        LIST_ON_HOSTS("list the snapshots on the hosts", false),
        IMPORT_FROM_HOST("copy the snapshot from its host", false),
        SET_RECIPIENTS("set the recipients of backups", false),
        CREATE("create a backup", false),
        VERIFY("verify the backup", false),
        DELETE("delete the backup", false),
        DOWNLOAD("download the backup", true),
        IMPORT("import the backup", true),
        SNAPSHOT("save an etcd snapshot", true),
        /** The name is the SHA-256 digest of a file that etcdctl has saved. */
        IMPORT_SNAPSHOT("import the etcd snapshot", true);

        private final String what;
        private final boolean transfer;

        Action(String what, boolean transfer) {
            this.what = what;
            this.transfer = transfer;
        }

        /** The action as a verb phrase. */
        public String what() {
            return what;
        }

        /** Whether the client and the worker exchange a file while the request is open. */
        public boolean transfer() {
            return transfer;
        }
    }

    public BackupRequest {
        recipients = List.copyOf(recipients);
    }

    public static BackupRequest of(Action action, String cluster, String name, List<String> recipients) {
        return new BackupRequest(action, cluster, name, null, recipients, "", null);
    }

    public static BackupRequest of(Action action, KubeOneCluster manifest, String name, List<String> recipients) {
        return new BackupRequest(action, manifest.name(), name, manifest, recipients, "", null);
    }
}
