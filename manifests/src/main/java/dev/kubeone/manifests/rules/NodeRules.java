package dev.kubeone.manifests.rules;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.YamlPath;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.KubeletConfig;
import dev.kubeone.model.manifest.Taint;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rules about the taints, labels and kubelets of nodes. */
final class NodeRules {
    private static final String OLD = "node-role.kubernetes.io/master";
    private static final String LOW = "imageGCLowThresholdPercent";
    private static final String HIGH = "imageGCHighThresholdPercent";

    static final List<Rule> ALL = List.of(
            new Rule(
                    "NoMasterTaint",
                    "The `node-role.kubernetes.io/master` taint is not allowed.",
                    PlacedHost.fields("taints[].key"),
                    NodeRules::noMasterTaint),
            new Rule(
                    "DistinctTaints",
                    "A host must not have two taints with the same key and effect.",
                    PlacedHost.fields("taints"),
                    NodeRules::distinctTaints),
            new Rule(
                    "RemovalHasNoValue",
                    "A label or annotation key with a trailing `-` must have an empty value.",
                    PlacedHost.fields("labels", "annotations"),
                    NodeRules::removalHasNoValue),
            new Rule(
                    "KubeletGcThresholds",
                    "`imageGCLowThresholdPercent` must be less than `imageGCHighThresholdPercent` (the kubelet "
                            + "defaults are 80 and 85).",
                    Stream.concat(
                                    Stream.of(LOW, HIGH).map(field -> "kubeletConfig." + field),
                                    PlacedHost.fields("kubelet." + LOW, "kubelet." + HIGH).stream())
                            .toList(),
                    NodeRules::kubeletGcThresholds));

    private NodeRules() {}

    /** Kubernetes 1.25 removed the legacy control plane taint. */
    private static void noMasterTaint(KubeOneCluster cluster, Diagnostics diagnostics) {
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            List<Taint> taints = placed.host().taints();
            for (int i = 0; i < taints.size(); i++) {
                if (OLD.equals(taints.get(i).key())) {
                    diagnostics.problem(
                            placed.field("taints[" + i + "].key"),
                            OLD + " was removed in Kubernetes 1.25",
                            "Use node-role.kubernetes.io/control-plane");
                }
            }
        }
    }

    /** The API server rejects a node that has two taints with the same key and effect. */
    private static void distinctTaints(KubeOneCluster cluster, Diagnostics diagnostics) {
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            Set<String> seen = new HashSet<>();
            List<Taint> taints = placed.host().taints();
            for (int i = 0; i < taints.size(); i++) {
                Taint taint = taints.get(i);
                boolean complete = !taint.key().isEmpty() && !taint.effect().isEmpty();
                if (complete && !seen.add(taint.key() + ":" + taint.effect())) {
                    diagnostics.problem(
                            placed.field("taints[" + i + "]"),
                            "duplicate taint " + taint.key() + ":" + taint.effect(),
                            "Remove one of them");
                }
            }
        }
    }

    /** A key with a trailing dash removes a label or annotation, so a value would be meaningless. */
    private static void removalHasNoValue(KubeOneCluster cluster, Diagnostics diagnostics) {
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            removalHasNoValue(placed.field("labels"), placed.host().labels(), diagnostics);
            removalHasNoValue(placed.field("annotations"), placed.host().annotations(), diagnostics);
        }
    }

    private static void removalHasNoValue(String path, Map<String, String> entries, Diagnostics diagnostics) {
        entries.forEach((key, value) -> {
            if (key.endsWith("-") && !value.isEmpty()) {
                String place = YamlPath.written(path).key(key).text();
                diagnostics.problem(
                        place,
                        "a key with a trailing - marks a removal and cannot have a value",
                        "Use " + key + ": \"\"");
            }
        });
    }

    /** The kubelet fails to start unless the low image GC threshold is below the high threshold. */
    private static void kubeletGcThresholds(KubeOneCluster cluster, Diagnostics diagnostics) {
        KubeletConfig all = cluster.kubeletConfig();
        kubeletGcThresholds("kubeletConfig", all, KubeletConfig.DEFAULTS, diagnostics);
        for (PlacedHost placed : PlacedHost.of(cluster)) {
            kubeletGcThresholds(placed.field("kubelet"), placed.host().kubelet(), all, diagnostics);
        }
    }

    /** @param other the fallback for unset values */
    private static void kubeletGcThresholds(
            String path, KubeletConfig kubelet, KubeletConfig other, Diagnostics diagnostics) {
        Integer low = kubelet.imageGCLowThresholdPercent();
        Integer high = kubelet.imageGCHighThresholdPercent();
        int effectiveLow = first(low, other.imageGCLowThresholdPercent(), 80);
        int effectiveHigh = first(high, other.imageGCHighThresholdPercent(), 85);
        boolean given = low != null || high != null;
        if (given && effectiveLow >= effectiveHigh && !diagnostics.unreadWithin(path)) {
            String field = low == null ? HIGH : LOW;
            String message = "the low threshold " + effectiveLow + " is not below the high threshold " + effectiveHigh;
            diagnostics.problem(path + "." + field, message, "");
        }
    }

    private static int first(@Nullable Integer own, @Nullable Integer other, int kubelets) {
        return own != null ? own : other != null ? other : kubelets;
    }
}
