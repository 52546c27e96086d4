package dev.kubeone.steps.render;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import java.util.Map;
import java.util.TreeMap;

/** Builds ConfigMaps in kube-system. */
public final class ConfigMaps {
    private ConfigMaps() {}

    public static KubeObject inKubeSystem(String name, Map<String, String> data) {
        return Manifests.object(new TreeMap<>(Map.of(
                "apiVersion",
                "v1",
                "kind",
                "ConfigMap",
                "metadata",
                Map.of("name", name, "namespace", "kube-system"),
                "data",
                new TreeMap<>(data))));
    }
}
