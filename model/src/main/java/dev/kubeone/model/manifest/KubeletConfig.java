package dev.kubeone.model.manifest;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Kubelet settings for a host. Null numbers and empty strings select the kubelet defaults. */
@RecordBuilder
public record KubeletConfig(
        Map<String, String> systemReserved,
        Map<String, String> kubeReserved,
        Map<String, String> evictionHard,
        @Nullable Integer maxPods,
        @Nullable Integer imageGCHighThresholdPercent,
        @Nullable Integer imageGCLowThresholdPercent,
        String imageMinimumGCAge,
        String imageMaximumGCAge,
        @Nullable Long podPidsLimit,
        Map<String, Object> extraConfig) {
    /** Overrides no kubelet defaults. */
    public static final KubeletConfig DEFAULTS =
            new KubeletConfig(Map.of(), Map.of(), Map.of(), null, null, null, "", "", null, Map.of());

    public KubeletConfig {
        systemReserved = systemReserved == null ? Map.of() : Sorted.copyOf(systemReserved);
        kubeReserved = kubeReserved == null ? Map.of() : Sorted.copyOf(kubeReserved);
        evictionHard = evictionHard == null ? Map.of() : Sorted.copyOf(evictionHard);
        extraConfig = FreeForm.copyOf(extraConfig);
    }

    /** Returns these settings with unset values taken from {@code others}. */
    public KubeletConfig orElse(KubeletConfig others) {
        return new KubeletConfig(
                systemReserved.isEmpty() ? others.systemReserved : systemReserved,
                kubeReserved.isEmpty() ? others.kubeReserved : kubeReserved,
                evictionHard.isEmpty() ? others.evictionHard : evictionHard,
                maxPods == null ? others.maxPods : maxPods,
                imageGCHighThresholdPercent == null ? others.imageGCHighThresholdPercent : imageGCHighThresholdPercent,
                imageGCLowThresholdPercent == null ? others.imageGCLowThresholdPercent : imageGCLowThresholdPercent,
                imageMinimumGCAge.isEmpty() ? others.imageMinimumGCAge : imageMinimumGCAge,
                imageMaximumGCAge.isEmpty() ? others.imageMaximumGCAge : imageMaximumGCAge,
                podPidsLimit == null ? others.podPidsLimit : podPidsLimit,
                FreeForm.merged(others.extraConfig, extraConfig));
    }

    public KubeletConfigBuilder toBuilder() {
        return KubeletConfigBuilder.builder(this);
    }
}
