package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import dev.kubeone.model.schema.YamlPath;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Two keys for the same registry would write to the same containerd configuration file. */
final class DistinctRegistries implements Rule {
    private static final YamlPath PATH =
            YamlPath.ROOT.child("containerRuntime").child("containerd").child("registries");

    @Override
    public String sentence() {
        return "Keys in `containerRuntime.containerd.registries` must refer to different registries.";
    }

    @Override
    public List<String> fields() {
        return List.of("containerRuntime.containerd.registries");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        Map<String, String> seen = new HashMap<>();
        for (String key : cluster.containerRuntime().containerd().registries().keySet()) {
            String first = seen.putIfAbsent(host(key), key);
            if (first != null) {
                findings.problem(PATH.key(key).text(), "refers to the same registry as " + first, "Remove one of them");
            }
        }
    }

    private static String host(String key) {
        String lower = key.toLowerCase(Locale.ROOT);
        return lower.endsWith(":443") ? lower.substring(0, lower.length() - 4) : lower;
    }
}
