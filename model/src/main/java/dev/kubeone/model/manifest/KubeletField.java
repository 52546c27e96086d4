package dev.kubeone.model.manifest;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kubelet settings that have a field of their own in {@link KubeletConfig}, in the order in which they are written. */
public enum KubeletField {
    systemReserved(KubeletConfig::systemReserved, "null", "system-reserved"),
    kubeReserved(KubeletConfig::kubeReserved, "null", "kube-reserved"),
    evictionHard(KubeletConfig::evictionHard, "null", "eviction-hard"),
    maxPods(KubeletConfig::maxPods, "110", "max-pods"),
    imageGCHighThresholdPercent(KubeletConfig::imageGCHighThresholdPercent, "85", "image-gc-high-threshold"),
    imageGCLowThresholdPercent(KubeletConfig::imageGCLowThresholdPercent, "80", "image-gc-low-threshold"),
    imageMinimumGCAge(KubeletConfig::imageMinimumGCAge, "2m", "minimum-image-ttl-duration"),
    imageMaximumGCAge(KubeletConfig::imageMaximumGCAge, "0s"),
    podPidsLimit(KubeletConfig::podPidsLimit, "-1", "pod-max-pids");

    @SuppressWarnings("ImmutableEnumChecker") // an accessor
    private final Function<KubeletConfig, @Nullable Object> value;

    private final String reset;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> flags;

    KubeletField(Function<KubeletConfig, @Nullable Object> value, String reset, String... flags) {
        this.value = value;
        this.reset = reset;
        this.flags = List.of(flags);
    }

    /** Returns null or an empty value if the manifest does not set the field. */
    public @Nullable Object in(KubeletConfig config) {
        return value.apply(config);
    }

    /**
     * Returns the YAML that restores the kubelet's default. A null removes a field. Numbers are stated, because not every
     * release fills in defaults after it has merged the files.
     */
    public String reset() {
        return reset;
    }

    /** Returns the deprecated flags of all fields. They would take precedence, so runs remove them. */
    public static List<String> oldFlags() {
        return Stream.of(values()).flatMap(field -> field.flags.stream()).toList();
    }

    public static Optional<KubeletField> ofFlag(String flag) {
        return Stream.of(values()).filter(field -> field.flags.contains(flag)).findFirst();
    }

    public static boolean isField(String name) {
        return Stream.of(values()).anyMatch(field -> field.name().equals(name));
    }
}
