package dev.kubeone.model.manifest;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;

/** A host in the manifest and its SSH connection settings. */
@RecordBuilder
public record HostConfig(
        String publicAddress,
        List<String> ipv6Addresses,
        String privateAddress,
        int sshPort,
        String sshUsername,
        String sshPrivateKeyFile,
        String sshPrivateKeyPassphrase,
        String sshCertFile,
        String sshHostPublicKey,
        String sshAgentSocket,
        String bastion,
        int bastionPort,
        String bastionUser,
        String bastionHostPublicKey,
        String bastionPrivateKeyFile,
        String hostname,
        boolean isLeader,
        List<Taint> taints,
        Map<String, String> labels,
        Map<String, String> annotations,
        KubeletConfig kubelet,
        String operatingSystem,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String sudoPassword) {
    public HostConfig {
        ipv6Addresses = ipv6Addresses == null ? List.of() : List.copyOf(ipv6Addresses);
        taints = taints == null ? List.of() : List.copyOf(taints);
        labels = labels == null ? Map.of() : Sorted.copyOf(labels);
        annotations = annotations == null ? Map.of() : Sorted.copyOf(annotations);
        kubelet = kubelet == null ? KubeletConfig.DEFAULTS : kubelet;
        sudoPassword = sudoPassword == null ? "" : sudoPassword;
    }

    /** For a user who needs no sudo password. */
    public HostConfig(
            String publicAddress,
            List<String> ipv6Addresses,
            String privateAddress,
            int sshPort,
            String sshUsername,
            String sshPrivateKeyFile,
            String sshPrivateKeyPassphrase,
            String sshCertFile,
            String sshHostPublicKey,
            String sshAgentSocket,
            String bastion,
            int bastionPort,
            String bastionUser,
            String bastionHostPublicKey,
            String bastionPrivateKeyFile,
            String hostname,
            boolean isLeader,
            List<Taint> taints,
            Map<String, String> labels,
            Map<String, String> annotations,
            KubeletConfig kubelet,
            String operatingSystem) {
        this(
                publicAddress,
                ipv6Addresses,
                privateAddress,
                sshPort,
                sshUsername,
                sshPrivateKeyFile,
                sshPrivateKeyPassphrase,
                sshCertFile,
                sshHostPublicKey,
                sshAgentSocket,
                bastion,
                bastionPort,
                bastionUser,
                bastionHostPublicKey,
                bastionPrivateKeyFile,
                hostname,
                isLeader,
                taints,
                labels,
                annotations,
                kubelet,
                operatingSystem,
                "");
    }

    /**
     * Returns a host at another address with the same SSH settings and no other configuration.
     *
     * @param hostKey its public key, or "" to verify it against known_hosts
     */
    public HostConfig at(String name, String address, String hostKey) {
        return toBuilder()
                .publicAddress(address)
                .ipv6Addresses(List.of())
                .privateAddress(address)
                .sshHostPublicKey(hostKey)
                .hostname(name)
                .isLeader(false)
                .taints(List.of())
                .labels(Map.of())
                .annotations(Map.of())
                .kubelet(KubeletConfig.DEFAULTS)
                .operatingSystem("")
                .build();
    }

    /** Whether this is the worker's own machine. A manifest cannot select it, because 0 is not a valid port there. */
    public boolean local() {
        return sshPort == 0;
    }

    public HostConfigBuilder toBuilder() {
        return HostConfigBuilder.builder(this);
    }

    /** Returns the name used in plans, logs and messages: the hostname if it is set, otherwise the address. */
    public String displayName() {
        return hostname.isEmpty() ? publicAddress : hostname;
    }

    /** Identifies the machine across manifests. */
    public String machine() {
        return publicAddress + " port " + sshPort;
    }

    public boolean sameMachine(HostConfig other) {
        return machine().equals(other.machine());
    }

    /** Whether this is its hostname or one of its addresses. */
    public boolean isCalled(String name) {
        return !name.isEmpty() && (name.equals(hostname) || name.equals(publicAddress) || name.equals(privateAddress));
    }
}
