package dev.kubeone.steps.settings;

import dev.kubeone.model.secret.SecretHeuristics;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Something that a host has and that kubeadm does not set by default.
 *
 * @param component a control plane component, {@link #KUBELET} or {@link #CONTAINERD}
 * @param kind one of the constants, which are stored on hosts
 * @param value see the kind
 */
public record Setting(String component, String kind, String name, String value) {
    public static final String KUBELET = "kubelet";
    public static final String CONTAINERD = "containerd";

    /** Its value has one line for each occurrence. */
    public static final String FLAG = "flag";

    public static final String ENV = "env";

    /** Named by the path in the container. Its value is JSON for {@code extraVolumes}. */
    public static final String MOUNT = "mount";

    /** Named by the field of the pod. Its value is a strategic merge patch in JSON. */
    public static final String PATCH = "patch";

    /** An additional container. */
    public static final String CONTAINER = "container";

    /** Named by its path in a configuration file. For the kubelet, its value is JSON. */
    public static final String CONFIG = "config";

    private static final String HIDDEN = "(secret)";
    private static final int LONGEST = 60;

    /** Its line in /var/lib/kubeone/inherited. */
    public String entry() {
        return kind + " " + component + " " + name;
    }

    public List<String> values() {
        return List.of(value.split("\n", -1));
    }

    public boolean looksSecret() {
        return SecretHeuristics.shown(name.substring(name.lastIndexOf('.') + 1), value)
                || name.startsWith("staticPodURLHeader");
    }

    /** Returns a copy for histories and plans, with only the values that a comparison needs. */
    public Setting redacted() {
        var compared = kind.equals(FLAG) || (kind.equals(CONFIG) && component.equals(KUBELET));
        return new Setting(component, kind, name, !compared ? "" : looksSecret() ? HIDDEN : value);
    }

    public String text() {
        return switch (kind) {
            case FLAG ->
                redacted().values().stream()
                        .map(each -> "--" + name + "=" + shortened(each))
                        .collect(Collectors.joining(" "));
            case ENV -> "the variable " + name;
            case MOUNT -> "the mount " + name;
            case PATCH -> "the pod's " + name;
            case CONTAINER -> "the container " + name;
            default ->
                name
                        + (redacted().value.isEmpty()
                                ? ""
                                : ": " + shortened(redacted().value.replace("\"", "")));
        };
    }

    private static String shortened(String text) {
        return text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text;
    }
}
