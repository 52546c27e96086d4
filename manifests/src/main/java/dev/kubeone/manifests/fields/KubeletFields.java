package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.map;
import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.LargeNumberCheck;
import dev.kubeone.manifests.rules.NumberCheck;
import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.LargeNumber;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.WholeNumber;
import dev.kubeone.model.manifest.KubeletConfig;
import java.util.Map;

/** Fields of {@link KubeletConfig}. */
final class KubeletFields {
    static final Field<Map<String, String>> SYSTEM_RESERVED = map(
                    "systemReserved",
                    TextCheck.RESERVED_RESOURCE,
                    TextCheck.QUANTITY,
                    "Resources reserved for the operating system.")
            .like("{cpu: 200m, memory: 200Mi}");
    static final Field<Map<String, String>> KUBE_RESERVED = map(
                    "kubeReserved",
                    TextCheck.RESERVED_RESOURCE,
                    TextCheck.QUANTITY,
                    "Resources reserved for the kubelet and the container runtime.")
            .like("{cpu: 200m, memory: 300Mi}");
    static final Field<Map<String, String>> EVICTION_HARD = map(
                    "evictionHard",
                    TextCheck.EVICTION_SIGNAL,
                    TextCheck.EVICTION_THRESHOLD,
                    "Thresholds below which the kubelet evicts pods immediately.")
            .like("{memory.available: 100Mi}");
    static final Field<Integer> MAX_PODS = Field.of(
                    "maxPods", new WholeNumber(NumberCheck.POSITIVE), "Maximum number of pods on the host.")
            .orNull()
            .like("110");
    static final Field<Integer> GC_HIGH = Field.of(
                    "imageGCHighThresholdPercent",
                    new WholeNumber(NumberCheck.PERCENT),
                    "Disk usage percentage above which image garbage collection runs.")
            .orNull()
            .like("85");
    static final Field<Integer> GC_LOW = Field.of(
                    "imageGCLowThresholdPercent",
                    new WholeNumber(NumberCheck.PERCENT),
                    "Disk usage percentage that image garbage collection tries to reach.")
            .orNull()
            .like("80");
    static final Field<String> MIN_AGE = text(
                    "imageMinimumGCAge",
                    TextCheck.DURATION,
                    "Minimum age of an unused image before it is garbage collected.")
            .like("2m");
    static final Field<String> MAX_AGE = text(
                    "imageMaximumGCAge",
                    TextCheck.DURATION,
                    "Maximum age of an unused image before it is garbage collected.")
            .like("168h");

    static final Field<Long> PIDS = Field.of(
                    "podPidsLimit",
                    new LargeNumber(LargeNumberCheck.PIDS_LIMIT),
                    "Maximum number of processes per pod, or -1 for no limit.")
            .orNull()
            .like("4096");

    static final Field<Map<String, Object>> EXTRA = Field.of(
                    "extraConfig",
                    Kinds.FREE,
                    "Other fields of the KubeletConfiguration. Those of a host are merged into those of the cluster.")
            .like("{cpuManagerPolicy: static}");

    static final Shape<KubeletConfig> SHAPE = Kinds.shape(
            "kubelet settings",
            v -> KubeletConfig.DEFAULTS.toBuilder()
                    .systemReserved(v.get(SYSTEM_RESERVED))
                    .kubeReserved(v.get(KUBE_RESERVED))
                    .evictionHard(v.get(EVICTION_HARD))
                    .maxPods(v.get(MAX_PODS))
                    .imageGCHighThresholdPercent(v.get(GC_HIGH))
                    .imageGCLowThresholdPercent(v.get(GC_LOW))
                    .imageMinimumGCAge(v.get(MIN_AGE))
                    .imageMaximumGCAge(v.get(MAX_AGE))
                    .podPidsLimit(v.get(PIDS))
                    .extraConfig(v.get(EXTRA))
                    .build(),
            SYSTEM_RESERVED,
            KUBE_RESERVED,
            EVICTION_HARD,
            MAX_PODS,
            GC_HIGH,
            GC_LOW,
            MIN_AGE,
            MAX_AGE,
            PIDS,
            EXTRA);

    private KubeletFields() {}
}
