package dev.kubeone.steps.helm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.steps.kubernetes.Releases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the values of Helm releases that another tool deployed and that an upgrade from the manifest would discard. */
public final class UnmanagedValues {
    /** Limits the size of the facts, which are stored in histories. */
    private static final int MOST = 20;

    private UnmanagedValues() {}

    /** Returns their keys by release. The values are not returned, because they may be secrets. */
    public static Map<String, List<String>> lost(Releases releases, KubeOneCluster manifest, NamedFiles files) {
        var lost = new TreeMap<String, List<String>>();
        for (var n = 0; n < manifest.helmReleases().size(); n++) {
            var release = manifest.helmReleases().get(n);
            var wanted = ReleaseValues.of(release, n, files);
            releases.unmanagedValues(release.namespace(), release.releaseName())
                    .map(deployed -> missing("", deployed, wanted.trees()))
                    .filter(keys -> !keys.isEmpty())
                    .ifPresent(keys -> lost.put(key(release), first(keys)));
        }
        return lost;
    }

    static String key(HelmRelease release) {
        return release.namespace() + "/" + release.releaseName();
    }

    /** A value that the manifest replaces, even with null, is not lost by accident. */
    private static List<String> missing(String prefix, JsonNode deployed, List<JsonNode> wanted) {
        var keys = new ArrayList<String>();
        for (var field : deployed.properties()) {
            var name = field.getKey();
            List<JsonNode> set = wanted.stream()
                    .filter(each -> each.has(name))
                    .map(each -> each.path(name))
                    .toList();
            if (field.getValue().isObject() && set.stream().allMatch(JsonNode::isObject)) {
                keys.addAll(missing(prefix + name + ".", field.getValue(), set));
            } else if (set.isEmpty()) {
                keys.add(prefix + name);
            }
        }
        return keys;
    }

    private static List<String> first(List<String> keys) {
        return keys.size() <= MOST
                ? keys
                : Stream.concat(keys.stream().limit(MOST), Stream.of("and " + (keys.size() - MOST) + " more"))
                        .toList();
    }
}
