package dev.kubeone.simulation;

import dev.kubeone.hosts.Secret;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Makes a simulated job fail in the conditions in which a real one would. */
record JobPreconditions(
        SimulatedHost host,
        HostModel model,
        ClusterModel cluster,
        Map<String, String> environment,
        Map<String, Secret> secrets) {

    Optional<String> noContainerd() {
        return model.active().containsKey("containerd")
                ? Optional.empty()
                : failed("containerd is not running", "check its log: journalctl -u containerd");
    }

    Optional<String> cannotPull() {
        return noContainerd()
                .or(() -> Optional.of("kubeadm: command not found")
                        .filter(any -> model.kubeadm().isEmpty()));
    }

    Optional<String> cannotInitialise() {
        return preflight()
                .or(() -> cluster.members().isEmpty() || model.membership().isPresent()
                        ? Optional.empty()
                        : Optional.of("[ERROR] the cluster " + cluster.name() + " was initialized on another host"));
    }

    Optional<String> cannotJoin() {
        return preflight().or(this::wrongCredentials).or(this::etcdIsChanging);
    }

    /**
     * kubeadm upgrades from the previous minor release to its own, and accepts
     * kubelets up to three minor releases older.
     */
    Optional<String> cannotUpgrade() {
        var target = variable("KUBERNETES_VERSION");
        if (!model.kubeadm().equals(target)) {
            return failed("kubeadm is " + model.kubeadm(), "install " + target);
        }
        var members = cluster.members();
        if (minor(target) - minor(cluster.first(members).model().controlPlaneVersion()) > 1) {
            return Optional.of("[upgrade/version] FATAL: the version to upgrade to skips a minor release");
        }
        return members.stream()
                .map(member -> member.model().kubelet())
                .filter(kubelet -> minor(target) - minor(kubelet) > 3)
                .findFirst()
                .map(kubelet -> "[upgrade/version] FATAL: there are kubelets that are too old: " + kubelet);
    }

    /** The other nodes follow the first control plane. */
    Optional<String> cannotUpgradeNode() {
        return cannotUpgrade()
                .or(() -> cluster.first(cluster.members())
                                .model()
                                .controlPlaneVersion()
                                .equals(variable("KUBERNETES_VERSION"))
                        ? Optional.empty()
                        : failed("the first control plane is not upgraded yet", "upgrade it first"));
    }

    /** A kubelet is never newer than any API server. */
    Optional<String> kubeletTooNew() {
        var target = variable("KUBERNETES_VERSION");
        return cluster.members().stream()
                .filter(member -> member.model().controlPlane())
                .filter(member -> minor(member.model().controlPlaneVersion()) < minor(target))
                .map(member -> "the API server on " + member.node() + " is still "
                        + member.model().controlPlaneVersion() + ", the kubelet would be " + target)
                .findFirst();
    }

    /** Uses the format of {@code fail} in prelude.sh. */
    private static Optional<String> failed(String why, String next) {
        return Optional.of("kubeone: failed " + why + "\nkubeone: next " + next);
    }

    private String variable(String name) {
        return Objects.requireNonNull(environment.get(name), () -> "the job has no variable " + name);
    }

    private static int minor(String version) {
        return Integer.parseInt(version.split("\\.")[1]);
    }

    Optional<String> podCannotAnswer() {
        return cluster.probeRuns(variable("POD_UID"))
                ? Optional.empty()
                : failed("the pod has no process on this node", "check the kubelet's log: journalctl -u kubelet");
    }

    private Optional<String> preflight() {
        if (model.kubeadm().isEmpty()) {
            return Optional.of("kubeadm: command not found");
        }
        if (!model.active().containsKey("containerd")) {
            return Optional.of("[ERROR CRI]: container runtime is not running");
        }
        return model.swap()
                ? Optional.of("[ERROR Swap]: running with swap on is not supported. Please disable swap")
                : Optional.empty();
    }

    private Optional<String> wrongCredentials() {
        var token = secrets.getOrDefault("JOIN_TOKEN", new Secret(""));
        if (!cluster.accepts(token)) {
            return Optional.of("error execution phase preflight: the bootstrap token is not valid");
        }
        if (!secrets.getOrDefault("CA_DATA", new Secret("")).reveal().equals(SimulatedCa.base64())) {
            return Optional.of("error execution phase preflight: certificate signed by unknown authority");
        }
        var config = KubeadmDocuments.of(environment);
        return config.controlPlane() && !secrets.containsKey("PKI_ARCHIVE")
                ? Optional.of("error execution phase preflight: the shared certificates are missing")
                : Optional.empty();
    }

    /** etcd accepts one new member at a time. */
    private Optional<String> etcdIsChanging() {
        var config = KubeadmDocuments.of(environment);
        return config.controlPlane() && cluster.controlPlaneJoinsBeside(host)
                ? Optional.of("etcdserver: re-configuration failed due to not enough started members")
                : Optional.empty();
    }
}
