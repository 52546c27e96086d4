package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.NumberCheck.PERCENT;
import static dev.kubeone.model.fields.NumberCheck.PIDS_LIMIT;
import static dev.kubeone.model.fields.TextCheck.DURATION;
import static dev.kubeone.model.fields.TextCheck.EVICTION_SIGNAL;
import static dev.kubeone.model.fields.TextCheck.EVICTION_THRESHOLD;
import static dev.kubeone.model.fields.TextCheck.QUANTITY;
import static dev.kubeone.model.fields.TextCheck.RESERVED_RESOURCE;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.fields.Field;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Kubelet settings for a host. Null numbers and empty strings select the kubelet defaults.
 *
 * @param systemReserved Resources reserved for the operating system.
 * @param kubeReserved Resources reserved for the kubelet and the container runtime.
 * @param evictionHard Thresholds below which the kubelet evicts pods immediately.
 * @param maxPods Maximum number of pods on the host.
 * @param imageGCHighThresholdPercent Disk usage percentage above which image garbage collection runs.
 * @param imageGCLowThresholdPercent Disk usage percentage that image garbage collection tries to reach.
 * @param imageMinimumGCAge Minimum age of an unused image before it is garbage collected.
 * @param imageMaximumGCAge Maximum age of an unused image before it is garbage collected.
 * @param podPidsLimit Maximum number of processes per pod, or -1 for no limit.
 * @param extraConfig Other fields of the KubeletConfiguration. Those of a host are merged into those of the cluster.
 */
@RecordBuilder
@Block("kubelet settings")
public record KubeletConfig(
        @Field(keys = RESERVED_RESOURCE, is = QUANTITY, like = "{cpu: 200m, memory: 200Mi}")
        Map<String, String> systemReserved,

        @Field(keys = RESERVED_RESOURCE, is = QUANTITY, like = "{cpu: 200m, memory: 300Mi}")
        Map<String, String> kubeReserved,

        @Field(keys = EVICTION_SIGNAL, is = EVICTION_THRESHOLD, like = "{memory.available: 100Mi}")
        Map<String, String> evictionHard,

        @Field(like = "110") @Nullable Integer maxPods,
        @Field(in = PERCENT, like = "85") @Nullable Integer imageGCHighThresholdPercent,
        @Field(in = PERCENT, like = "80") @Nullable Integer imageGCLowThresholdPercent,
        @Field(is = DURATION, like = "2m") String imageMinimumGCAge,
        @Field(is = DURATION, like = "168h") String imageMaximumGCAge,
        @Field(in = PIDS_LIMIT, like = "4096") @Nullable Long podPidsLimit,
        @Field(like = "{cpuManagerPolicy: static}") Map<String, Object> extraConfig) {
    /** Overrides no kubelet defaults. */
    public static final KubeletConfig DEFAULTS = Defaults.of(KubeletConfig.class);

    public KubeletConfig {
        systemReserved = Sorted.copyOf(systemReserved);
        kubeReserved = Sorted.copyOf(kubeReserved);
        evictionHard = Sorted.copyOf(evictionHard);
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
