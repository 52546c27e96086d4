package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.KubeletConfig;
import dev.kubeone.model.schema.Findings;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kubelet fails to start unless the low image GC threshold is below the high threshold. */
final class KubeletGcThresholds implements Rule {
    private static final String LOW = "imageGCLowThresholdPercent";
    private static final String HIGH = "imageGCHighThresholdPercent";

    @Override
    public String sentence() {
        return "`imageGCLowThresholdPercent` must be less than `imageGCHighThresholdPercent` (the kubelet "
                + "defaults are 80 and 85).";
    }

    @Override
    public List<String> fields() {
        return Stream.concat(
                        Stream.of(LOW, HIGH).map(field -> "kubeletConfig." + field),
                        PlacedHost.fields("kubelet." + LOW, "kubelet." + HIGH).stream())
                .toList();
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        KubeletConfig all = cluster.kubeletConfig();
        check("kubeletConfig", all, KubeletConfig.DEFAULTS, findings);
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            check(placed.field("kubelet"), placed.host().kubelet(), all, findings);
        }
    }

    /** @param other the fallback for unset values */
    private static void check(String path, KubeletConfig kubelet, KubeletConfig other, Findings findings) {
        Integer low = kubelet.imageGCLowThresholdPercent();
        Integer high = kubelet.imageGCHighThresholdPercent();
        int effectiveLow = first(low, other.imageGCLowThresholdPercent(), 80);
        int effectiveHigh = first(high, other.imageGCHighThresholdPercent(), 85);
        boolean given = low != null || high != null;
        if (given && effectiveLow >= effectiveHigh && !findings.unreadWithin(path)) {
            String field = low == null ? HIGH : LOW;
            String message = "the low threshold " + effectiveLow + " is not below the high threshold " + effectiveHigh;
            findings.problem(path + "." + field, message, "");
        }
    }

    private static int first(@Nullable Integer own, @Nullable Integer other, int kubelets) {
        return own != null ? own : other != null ? other : kubelets;
    }
}
