package dev.kubeone.manifests.rules;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A host together with its path in the manifest. */
record PlacedHost(String path, HostConfig host) {
    private static final List<String> LISTS = List.of("controlPlane.hosts", "staticWorkers.hosts");

    /** Returns the path patterns of the given fields in all host lists. */
    static List<String> fields(String... names) {
        return LISTS.stream()
                .flatMap(list -> Stream.of(names).map(name -> list + "[]." + name))
                .toList();
    }

    /** Control planes first, then workers. */
    static List<PlacedHost> of(KubeOneCluster cluster) {
        List<PlacedHost> all = new ArrayList<>();
        add(all, "controlPlane.hosts", cluster.controlPlane().hosts());
        add(all, "staticWorkers.hosts", cluster.staticWorkers().hosts());
        return all;
    }

    private static void add(List<PlacedHost> all, String list, List<HostConfig> hosts) {
        for (int i = 0; i < hosts.size(); i++) {
            all.add(new PlacedHost(list + "[" + i + "]", hosts.get(i)));
        }
    }

    String field(String name) {
        return path + "." + name;
    }
}
