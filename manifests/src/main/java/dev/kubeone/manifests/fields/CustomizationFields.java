package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.text;
import static dev.kubeone.manifests.fields.Kinds.texts;

import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Block;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.MapOf;
import dev.kubeone.manifests.schema.Secret;
import dev.kubeone.model.manifest.CustomFile;
import dev.kubeone.model.manifest.Journald;
import dev.kubeone.model.manifest.Kubeadm;
import java.util.List;
import java.util.Map;

/** Fields of {@link CustomFile}, {@link Kubeadm} and {@link Journald}. */
final class CustomizationFields {
    static final Field<String> PATH = text(
                    "path", TextCheck.ANY, "Absolute path on the hosts, without spaces or backslashes.")
            .must()
            .like("/etc/audit/policy.yaml");
    static final Field<String> SOURCE = text(
                    "source", TextCheck.ANY, "File with the content, relative to the manifest.")
            .like("files/policy.yaml");
    static final Field<String> CONTENT =
            Field.of("content", new Block(TextCheck.ANY), "The content itself, which may be empty.");
    static final Field<String> SECRET = Field.of(
                    "secret", new Secret(true, true), "The content of a file that must stay out of histories and logs.")
            .like("beside:files/webhook.conf");
    static final Field<String> MODE = text("mode", TextCheck.FILE_MODE, "Permissions of the file, whose owner is root.")
            .orDerived("`0644`, or `0600` for a secret")
            .like("\"0640\"");
    static final Field<List<String>> HOSTS = texts(
                    "hosts",
                    TextCheck.ANY,
                    "Where to write the file: `controlPlane`, `workers`, hostnames or addresses.")
            .orDerived("all hosts")
            .like("[controlPlane]");
    static final Field<List<CustomFile>> FILES = Field.of(
            "files",
            new ListOf<>(Kinds.shape(
                    "file",
                    v -> new CustomFile(
                            v.get(PATH), v.get(SOURCE), v.get(CONTENT), v.get(SECRET), v.get(MODE), v.get(HOSTS)),
                    PATH,
                    SOURCE,
                    CONTENT,
                    SECRET,
                    MODE,
                    HOSTS)),
            "Files to write on control planes and static workers. Not available in KubeOne.");

    static final Field<Map<String, Boolean>> GATES = Field.of(
                    "featureGates", new MapOf<>(TextCheck.FEATURE_GATE, Kinds.SWITCH), "Feature gates of kubeadm.")
            .like("{NodeLocalCRISocket: true}");
    static final Field<String> ALGORITHM = Field.of(
                    "encryptionAlgorithm",
                    new Choice(List.of("RSA-2048", "RSA-3072", "RSA-4096", "ECDSA-P256", "ECDSA-P384")),
                    "Algorithm of new keys. Existing keys are kept.")
            .orDerived("`RSA-2048`")
            .like("ECDSA-P256");
    static final Field<Kubeadm> KUBEADM = Field.of(
            "kubeadm",
            Kinds.shape("kubeadm", v -> new Kubeadm(v.get(GATES), v.get(ALGORITHM)), GATES, ALGORITHM),
            "Settings of kubeadm itself. Not available in KubeOne.");

    static final Field<String> MAX_USE = text(
                    "systemMaxUse", TextCheck.JOURNAL_SIZE, "Disk space that the journal may use.")
            .or(Journald.DEFAULTS.systemMaxUse());
    static final Field<Journald> JOURNALD = Field.of(
            "journald",
            Kinds.shape("journald", v -> new Journald(v.get(MAX_USE)), MAX_USE),
            "Settings of systemd-journald on the hosts.");

    private CustomizationFields() {}
}
