package dev.kubeone.simulation;

import dev.kubeone.catalog.releases.KubernetesReleases;
import java.util.stream.Collectors;

/** Generates the output of {@code etcd/report/report.sh} for a simulated host. A simulated etcd is never full. */
final class SimulatedEtcd {
    private SimulatedEtcd() {}

    static String state(SimulatedWorld world, HostModel model) {
        if (!model.controlPlane()) {
            return "etcd.name=" + model.hostname() + "\netcd.absent=true\n";
        }
        var own = model.membership().orElseThrow();
        var cluster = world.cluster(own.cluster());
        var nodes = cluster.members().stream()
                .filter(member -> member.model().controlPlane())
                .map(ClusterModel.Member::node)
                .toList();
        var members = nodes.stream().map(node -> """
                        {"ID":"%1$s","name":"%2$s","peerURLs":["https://%2$s:2380"],"clientURLs":["https://%2$s:2379"]}\
                        """.formatted(id(node), node)).collect(Collectors.joining(","));
        var name = own.config().nodeName();
        return """
                etcd.name=%s
                etcd.free=20000000000
                etcd.status={"header":{"cluster_id":"%s","member_id":"%s","revision":"%d"},"version":"%s",\
                "dbSize":"4194304","dbSizeInUse":"4194304","leader":"%s","raftIndex":"%4$d","raftTerm":"2"}
                etcd.members={"members":[%s]}
                etcd.health={"health":"true"}
                etcd.metrics=etcd_server_quota_backend_bytes 2.147483648e+09
                """.formatted(
                        name,
                        id(own.cluster()),
                        id(name),
                        1000 + cluster.record().objects().size(),
                        imageTag(model).replaceFirst("-.*", ""),
                        id(nodes.get(0)),
                        members);
    }

    /** Returns the tag that kubeadm uses for the host's version. */
    static String imageTag(HostModel model) {
        var version = model.controlPlaneVersion();
        return KubernetesReleases.bundled()
                .of(version)
                .orElseThrow()
                .imageTagsOf(version)
                .etcd();
    }

    private static String id(String name) {
        return Integer.toUnsignedString(name.hashCode());
    }
}
