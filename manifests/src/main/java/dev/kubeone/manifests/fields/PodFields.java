package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Block;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.model.manifest.PodSettings;
import java.util.List;

/** Fields of {@link PodSettings}. They have the names that kubeadm uses. */
final class PodFields {
    static final Field<String> FLAG_NAME = text("name", TextCheck.FLAG, "Name of the flag, without leading dashes.")
            .must()
            .like("service-account-issuer");
    static final Field<String> FLAG_VALUE =
            text("value", TextCheck.ANY, "Value of the flag.").like("https://issuer.example.com");
    static final Field<List<PodSettings.NamedValue>> ARGS = Field.of(
            "extraArgs",
            new ListOf<>(Kinds.shape(
                    "flag",
                    v -> new PodSettings.NamedValue(v.get(FLAG_NAME), v.get(FLAG_VALUE)),
                    FLAG_NAME,
                    FLAG_VALUE)),
            "Flags that may repeat. The values of one name keep their order and replace the built-in value.");

    static final Field<String> VARIABLE_NAME =
            text("name", TextCheck.VARIABLE, "Name of the variable.").must().like("GOGC");
    static final Field<String> VARIABLE_VALUE = text(
                    "value", TextCheck.ANY, "Value of the variable. It is not treated as a secret.")
            .like("\"200\"");
    static final Field<List<PodSettings.NamedValue>> ENVS = Field.of(
            "extraEnvs",
            new ListOf<>(Kinds.shape(
                    "environment variable",
                    v -> new PodSettings.NamedValue(v.get(VARIABLE_NAME), v.get(VARIABLE_VALUE)),
                    VARIABLE_NAME,
                    VARIABLE_VALUE)),
            "Environment variables of the component.");

    static final Field<String> VOLUME_NAME =
            text("name", TextCheck.LABEL_NAME, "Name of the volume.").must().like("audit");
    static final Field<String> HOST_PATH = text("hostPath", TextCheck.ABSOLUTE_PATH, "Path on the host.")
            .must()
            .like("/etc/audit");
    static final Field<String> MOUNT_PATH = text("mountPath", TextCheck.ABSOLUTE_PATH, "Path in the container.")
            .must()
            .like("/etc/audit");
    static final Field<Boolean> READ_ONLY = flag("readOnly", "Mount the volume read-only.");
    static final Field<String> PATH_TYPE = Field.of(
                    "pathType",
                    new Choice(List.of(
                            "DirectoryOrCreate",
                            "Directory",
                            "FileOrCreate",
                            "File",
                            "Socket",
                            "CharDevice",
                            "BlockDevice")),
                    "What must exist at `hostPath`.")
            .like("Directory");
    static final Field<List<PodSettings.Volume>> VOLUMES = Field.of(
            "extraVolumes",
            new ListOf<>(Kinds.shape(
                    "volume",
                    v -> new PodSettings.Volume(
                            v.get(VOLUME_NAME),
                            v.get(HOST_PATH),
                            v.get(MOUNT_PATH),
                            v.get(READ_ONLY),
                            v.get(PATH_TYPE)),
                    VOLUME_NAME,
                    HOST_PATH,
                    MOUNT_PATH,
                    READ_ONLY,
                    PATH_TYPE)),
            "Host paths to mount. The component restarts when one of the manifest's `files` in them changes.");

    static final Field<String> PATCH_TYPE = Field.of(
                    "type", new Choice(List.of("strategic", "merge", "json")), "Format of the patch.")
            .or("strategic");
    static final Field<String> PATCH = Field.of("patch", new Block(TextCheck.ANY), "The patch, as YAML or JSON text.")
            .must()
            .like("\"metadata: {labels: {team: platform}}\"");
    static final Field<List<PodSettings.Patch>> PATCHES = Field.of(
            "patches",
            new ListOf<>(Kinds.shape(
                    "patch", v -> new PodSettings.Patch(v.get(PATCH_TYPE), v.get(PATCH)), PATCH_TYPE, PATCH)),
            "kubeadm patches for the static pod, applied in order.");

    private PodFields() {}
}
