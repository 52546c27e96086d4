package dev.kubeone.model.facts;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of one host.
 *
 * @param host the host's display name in the manifest
 * @param unreachable why the host could not be observed, or null
 * @param machine hardware, kernel and identity
 * @param software installed binaries and services
 * @param cluster the Kubernetes state on the host
 * @param files hex SHA-256 of each existing managed file, by path
 * @param unreachableSources required base URLs that the host cannot reach
 * @param components static pods and certificate expiry
 * @param record how the Kubernetes files compare with their recorded baseline
 * @param checks the facts reported by the host check collectors
 */
@RecordBuilder
public record HostFacts(
        String host,
        @Nullable Failure unreachable,
        Os os,
        Machine machine,
        Software software,
        ClusterState cluster,
        Map<String, String> files,
        List<String> unreachableSources,
        ComponentFacts components,
        RecordFacts record,
        List<CheckFact> checks) {
    public HostFacts {
        files = Collections.unmodifiableMap(new TreeMap<>(files));
        unreachableSources = List.copyOf(unreachableSources);
        checks = List.copyOf(checks);
    }

    public static HostFacts unreachable(String host, Failure why) {
        return new HostFacts(
                host,
                why,
                Os.UNKNOWN,
                Machine.UNKNOWN,
                Software.NONE,
                ClusterState.NONE,
                Map.of(),
                List.of(),
                ComponentFacts.NONE,
                RecordFacts.NONE,
                List.of());
    }

    public HostFactsBuilder toBuilder() {
        return HostFactsBuilder.builder(this);
    }

    public boolean reachable() {
        return unreachable == null;
    }

    /** Returns the failure for a host that is not {@link #reachable}. */
    public Failure silence() {
        return Objects.requireNonNull(unreachable, () -> host + " is reachable");
    }

    /** Describes the {@link #silence}. A host that accepts connections is not called unreachable. */
    public String whyUnobserved() {
        var unconnected = silence().kind() == FailureKind.HOST_UNREACHABLE;
        return unconnected
                ? "the host is unreachable: " + whySilent().replaceFirst(" is unreachable", "")
                : "could not check the host: " + whySilent();
    }

    /** The cause of {@link #silence}, as a clause. */
    public String whySilent() {
        return silence().why().replaceFirst("[.]$", "");
    }

    /**
     * @param id ID of /etc/os-release: "debian"
     * @param versionId VERSION_ID: "12"
     * @param codename VERSION_CODENAME or ""
     * @param name PRETTY_NAME
     */
    public record Os(String id, String versionId, String codename, String name) {
        public static final Os UNKNOWN = new Os("", "", "", "");
    }

    /**
     * @param architecture the Go architecture name, such as "amd64" or "arm64"
     * @param memoryMb total memory in MiB
     * @param freeDiskMb free space under /var in MiB
     * @param swap whether any swap is enabled
     * @param clockSkewMs the host's clock minus the worker's, in milliseconds
     * @param fqdn the canonical name that {@code hostname} resolves to; "" if it could not be resolved or if the
     *     kubelet certificate already identifies the node
     * @param bootId changes with each boot
     * @param root whether commands can run as root
     * @param listeningPorts TCP ports required by the cluster that are in use
     * @param modules required kernel modules that are loaded or built in
     * @param sysctl current values of the required kernel parameters
     */
    @RecordBuilder
    public record Machine(
            String architecture,
            int cpus,
            long memoryMb,
            long freeDiskMb,
            boolean swap,
            long clockSkewMs,
            String hostname,
            String fqdn,
            String machineId,
            String bootId,
            String kernel,
            int cgroupVersion,
            boolean root,
            List<Integer> listeningPorts,
            List<String> modules,
            Map<String, String> sysctl) {
        public static final Machine UNKNOWN =
                new Machine("", 0, 0, 0, false, 0, "", "", "", "", "", 0, false, List.of(), List.of(), Map.of());

        public Machine {
            listeningPorts = List.copyOf(listeningPorts);
            modules = List.copyOf(modules);
            sysctl = Collections.unmodifiableMap(new TreeMap<>(sysctl));
        }

        public HostFactsMachineBuilder toBuilder() {
            return HostFactsMachineBuilder.builder(this);
        }
    }

    /**
     * Installed versions without a leading v; "" means not installed.
     *
     * @param held packages that the package manager holds at their version
     * @param activeUnits which of containerd and kubelet are running
     * @param enabledUnits which of containerd and kubelet start at boot
     */
    public record Software(
            String containerd,
            String kubelet,
            String kubeadm,
            String kubectl,
            boolean cniPlugins,
            List<String> held,
            List<String> activeUnits,
            List<String> enabledUnits) {
        public static final Software NONE = new Software("", "", "", "", false, List.of(), List.of(), List.of());

        public Software {
            held = List.copyOf(held);
            activeUnits = List.copyOf(activeUnits);
            enabledUnits = List.copyOf(enabledUnits);
        }
    }

    /**
     * @param adminConf whether /etc/kubernetes/admin.conf exists
     * @param kubeletConf whether /etc/kubernetes/kubelet.conf exists
     * @param staticPods names of the static pod manifests, such as "kube-apiserver"
     * @param etcdData whether /var/lib/etcd/member exists
     * @param caHash SHA-256 of the cluster CA certificate, or ""
     * @param server the API server URL in the kubelet or admin kubeconfig, or ""
     * @param owner the cluster name in the host's marker file, or ""
     * @param complete whether a run finished joining the host to the cluster
     * @param apiHealthy whether /readyz of the local API server returns ok
     * @param nodeName the node name in the kubelet certificate, or ""
     * @param registersAs the name that the kubelet would register with, if different; otherwise ""
     * @param networkFile the active CNI configuration in /etc/cni/net.d, or ""
     * @param awaitsCertificate whether the kubelet requests a serving certificate and has none that remains valid
     * @param expired whether the kubelet client certificate has expired
     * @param cloudProvider the kubelet's --cloud-provider flag, or ""
     * @param podSubnet from the controller manager flags on a control plane host, or ""
     * @param serviceSubnet from the controller manager flags on a control plane host, or ""
     */
    @RecordBuilder
    public record ClusterState(
            boolean adminConf,
            boolean kubeletConf,
            List<String> staticPods,
            boolean etcdData,
            String caHash,
            String server,
            String owner,
            boolean complete,
            boolean apiHealthy,
            String nodeName,
            String registersAs,
            String networkFile,
            boolean awaitsCertificate,
            boolean expired,
            String cloudProvider,
            String podSubnet,
            String serviceSubnet) {
        public static final ClusterState NONE = new ClusterState(
                false, false, List.of(), false, "", "", "", false, false, "", "", "", false, false, "", "", "");

        public ClusterState {
            staticPods = List.copyOf(staticPods);
        }

        public HostFactsClusterStateBuilder toBuilder() {
            return HostFactsClusterStateBuilder.builder(this);
        }

        /** Whether the host is a control plane of this cluster, with a healthy API server. */
        public boolean serves(String cluster) {
            return adminConf && kubeletConf && apiHealthy && owner.equals(cluster);
        }

        /** Whether the host has any cluster state. */
        public boolean any() {
            return adminConf || kubeletConf || etcdData || !staticPods.isEmpty();
        }
    }
}
