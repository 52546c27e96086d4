package dev.kubeone.model.health;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.kubeone.model.backup.BackupStatus;
import dev.kubeone.model.failure.Failure;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The health of a cluster. Versions have no leading v, and are "" if unknown.
 *
 * @param unreachable why hosts of the manifest could not be checked
 * @param controlPlane the API server, controller manager, scheduler and upkeep timer of each control plane host
 * @param components the Deployments and DaemonSets in the system namespaces; empty if the API is unavailable
 * @param backups does not affect {@link #health}; null from a worker of an earlier release
 * @param rebootRequired the hosts whose updates take effect only after a reboot; does not affect {@link #health}
 * @param newerPatch a later patch release of the cluster's version in the hosts' repository, or ""
 */
public record ClusterHealth(
        String cluster,
        Api api,
        List<Failure> unreachable,
        List<Node> nodes,
        List<StaticPod> controlPlane,
        List<EtcdMember> etcd,
        List<Component> components,
        List<Certificate> certificates,
        @Nullable BackupStatus backups,
        List<String> rebootRequired,
        String newerPatch) {
    public ClusterHealth {
        unreachable = List.copyOf(unreachable);
        nodes = List.copyOf(nodes);
        controlPlane = List.copyOf(controlPlane);
        etcd = List.copyOf(etcd);
        components = List.copyOf(components);
        certificates = List.copyOf(certificates);
        rebootRequired = List.copyOf(rebootRequired);
    }

    public ClusterHealth withBackups(BackupStatus status) {
        return new ClusterHealth(
                cluster,
                api,
                unreachable,
                nodes,
                controlPlane,
                etcd,
                components,
                certificates,
                status,
                rebootRequired,
                newerPatch);
    }

    public ClusterHealth withRebootRequired(List<String> hosts) {
        return new ClusterHealth(
                cluster,
                api,
                unreachable,
                nodes,
                controlPlane,
                etcd,
                components,
                certificates,
                backups,
                hosts,
                newerPatch);
    }

    public ClusterHealth withNewerPatch(String version) {
        return new ClusterHealth(
                cluster,
                api,
                unreachable,
                nodes,
                controlPlane,
                etcd,
                components,
                certificates,
                backups,
                rebootRequired,
                version);
    }

    /** Returns the worst result of all checks. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public Health health() {
        return worst().health();
    }

    /** Returns the first of the worst conditions, with its subject in the reason. */
    public Condition worst() {
        var conditions = Stream.of(
                Stream.of(about("API", api.condition())),
                unreachable.stream().map(failure -> about(failure.where(), Condition.unknown(failure.why()))),
                nodes.stream().map(node -> about("node " + node.name(), node.condition())),
                controlPlane.stream().map(pod -> about(pod.name() + " on " + pod.host(), pod.condition())),
                etcd.stream().map(member -> about("etcd member " + member.name(), member.condition())),
                components.stream().map(component -> about(component.name(), component.condition())),
                certificates.stream().map(each -> about(each.name() + " on " + each.host(), each.condition())));
        return conditions
                .flatMap(each -> each)
                .max(Comparator.comparing(Condition::health))
                .orElseThrow();
    }

    private static Condition about(String subject, Condition condition) {
        return new Condition(condition.health(), subject + ": " + condition.reason());
    }

    /** Whether the Kubernetes API could be read through any control plane host. */
    public record Api(String version, Condition condition) {}

    /**
     * @param host its name in the manifest, or "" for a node that is not listed there, such as a machine
     * @param version the kubelet's version
     */
    public record Node(String name, String host, boolean controlPlane, String version, Condition condition) {}

    /** @param name such as "kube-apiserver" */
    public record StaticPod(String host, String name, String version, Condition condition) {}

    /**
     * @param host its name in the manifest, or "" for a member that is not listed there
     * @param id in hexadecimal, as etcdctl prints it; "" if unknown
     * @param role "leader", "follower" or "learner"; "" if unknown
     */
    public record EtcdMember(String name, String host, String id, String role, String version, Condition condition) {}

    /** @param name such as "Deployment kube-system/coredns" */
    public record Component(String name, int available, int wanted, Condition condition) {}

    /**
     * @param name as in {@code kubeadm certs check-expiration}, or "kubelet-client"
     * @param expiresAtMs 0 if unknown
     */
    public record Certificate(String host, String name, long expiresAtMs, Condition condition) {}
}
