package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.ABSOLUTE_PATH;
import static dev.kubeone.model.fields.TextCheck.FLAG;
import static dev.kubeone.model.fields.TextCheck.LABEL_NAME;
import static dev.kubeone.model.fields.TextCheck.VARIABLE;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.Field.Form;
import java.util.List;
import java.util.Map;

/** The settings that every control plane component has. */
public interface PodSettings {
    /** Flags without leading dashes, such as {@code v: "4"}. */
    Map<String, String> flags();

    /** Flags that may repeat. The values of one name keep their order. */
    List<Flag> extraArgs();

    List<Variable> extraEnvs();

    List<Volume> extraVolumes();

    /** Applied in order to the static pod that kubeadm generates. */
    List<Patch> patches();

    /** Whether {@link #flags} or {@link #extraArgs} has this flag. */
    default boolean sets(String flag) {
        return flags().containsKey(flag)
                || extraArgs().stream().anyMatch(argument -> argument.name().equals(flag));
    }

    /**
     * @param name Name of the flag, without leading dashes.
     * @param value Value of the flag.
     */
    @Block("flag")
    record Flag(
            @Field(is = FLAG, required = true, like = "service-account-issuer")
            String name,

            @Field(like = "https://issuer.example.com") String value) {}

    /**
     * @param name Name of the variable.
     * @param value Value of the variable. It is not treated as a secret.
     */
    @Block("environment variable")
    record Variable(
            @Field(is = VARIABLE, required = true, like = "GOGC")
            String name,

            @Field(like = "\"200\"") String value) {}

    /**
     * @param name Name of the volume.
     * @param hostPath Path on the host.
     * @param mountPath Path in the container.
     * @param readOnly Mount the volume read-only.
     * @param pathType What must exist at {@code hostPath}.
     */
    @Block("volume")
    record Volume(
            @Field(is = LABEL_NAME, required = true, like = "audit")
            String name,

            @Field(is = ABSOLUTE_PATH, required = true, like = "/etc/audit")
            String hostPath,

            @Field(is = ABSOLUTE_PATH, required = true, like = "/etc/audit")
            String mountPath,

            boolean readOnly,

            @Field(
                    oneOf = {
                        "DirectoryOrCreate",
                        "Directory",
                        "FileOrCreate",
                        "File",
                        "Socket",
                        "CharDevice",
                        "BlockDevice"
                    },
                    like = "Directory")
            String pathType) {}

    /**
     * @param type Format of the patch.
     * @param patch The patch, as YAML or JSON text.
     */
    @Block("patch")
    record Patch(
            @Field(
                    oneOf = {"strategic", "merge", "json"},
                    or = "strategic")
            String type,

            @Field(as = Form.LINES, required = true, like = "\"metadata: {labels: {team: platform}}\"")
            String patch) {}
}
