package dev.kubeone.model.manifest;

import java.util.List;
import java.util.Map;

/** The settings that every control plane component has. */
public interface PodSettings {
    /** Flags without leading dashes, such as {@code v: "4"}. */
    Map<String, String> flags();

    /** Flags that may repeat. The values of one name keep their order. */
    List<NamedValue> extraArgs();

    List<NamedValue> extraEnvs();

    List<Volume> extraVolumes();

    /** Applied in order to the static pod that kubeadm generates. */
    List<Patch> patches();

    /** Whether {@link #flags} or {@link #extraArgs} has this flag. */
    default boolean sets(String flag) {
        return flags().containsKey(flag)
                || extraArgs().stream().anyMatch(argument -> argument.name().equals(flag));
    }

    /** A flag or an environment variable. */
    record NamedValue(String name, String value) {}

    /** @param pathType the type of a {@code hostPath} volume, or "" for no check */
    record Volume(String name, String hostPath, String mountPath, boolean readOnly, String pathType) {}

    /**
     * @param type {@code strategic}, {@code merge} or {@code json}
     * @param patch YAML or JSON
     */
    record Patch(String type, String patch) {}
}
