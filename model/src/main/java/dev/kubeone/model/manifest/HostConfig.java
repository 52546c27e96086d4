package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.NumberCheck.PORT;
import static dev.kubeone.model.fields.TextCheck.ADDRESS;
import static dev.kubeone.model.fields.TextCheck.AGENT_SOCKET;
import static dev.kubeone.model.fields.TextCheck.ANNOTATION;
import static dev.kubeone.model.fields.TextCheck.HOSTNAME;
import static dev.kubeone.model.fields.TextCheck.HOST_KEY;
import static dev.kubeone.model.fields.TextCheck.IPV6_ADDRESS;
import static dev.kubeone.model.fields.TextCheck.LABEL_KEY;
import static dev.kubeone.model.fields.TextCheck.LABEL_VALUE;
import static dev.kubeone.model.fields.TextCheck.USER_NAME;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.Field.Form;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;

/**
 * A host in the manifest and its SSH connection settings.
 *
 * @param publicAddress Address that the worker uses to connect to the host over SSH.
 * @param ipv6Addresses IPv6 addresses of the host.
 * @param privateAddress Address that other nodes use to reach the host.
 * @param sshPort TCP port of the SSH server.
 * @param sshUsername SSH user. Must be root or be allowed to use sudo.
 * @param sshPrivateKeyFile Path to the SSH private key. A relative path is resolved against the manifest's directory, and {@code ~}
 *     is the home directory.
 * @param sshPrivateKeyPassphrase Reference to the passphrase of the private key. Not available in KubeOne.
 * @param sshCertFile Path to the OpenSSH certificate for the private key.
 * @param sshHostPublicKey Expected SSH host key. If omitted, the host is verified against known_hosts.
 * @param sshAgentSocket Socket of an SSH agent that provides the key.
 * @param bastion Bastion (jump host) through which to connect to the host.
 * @param bastionPort TCP port of the bastion's SSH server.
 * @param bastionUser SSH user on the bastion.
 * @param bastionHostPublicKey Expected SSH host key of the bastion.
 * @param bastionPrivateKeyFile Path to the private key for the bastion, if it differs from the host's key.
 * @param hostname Name of the node.
 * @param isLeader Initialize the cluster on this control plane host.
 * @param taints Taints of the node.
 * @param labels Labels of the node. A key with a trailing {@code -} and an empty value removes the label.
 * @param annotations Annotations of the node. A key with a trailing {@code -} and an empty value removes the annotation.
 * @param kubelet Kubelet settings for this host.
 * @param operatingSystem Operating system of the host.
 * @param sudoPassword Reference to the SSH user's password, if sudo requires one. Not available in KubeOne.
 */
@RecordBuilder
@Block("worker host")
public record HostConfig(
        @Field(is = ADDRESS, shown = "`privateAddress`", like = "203.0.113.11")
        String publicAddress,

        @Field(is = IPV6_ADDRESS, like = "[\"2001:db8::11\"]")
        List<String> ipv6Addresses,

        @Field(is = ADDRESS, shown = "`publicAddress`", like = "192.168.0.11")
        String privateAddress,

        @Field(in = PORT, or = "22", like = "2222") int sshPort,
        @Field(is = USER_NAME, or = "root", like = "ubuntu") String sshUsername,
        @Field(like = "~/.ssh/id_ed25519") String sshPrivateKeyFile,

        @Field(as = Form.SECRET_REFERENCE, like = "env:SSH_KEY_PASSPHRASE")
        String sshPrivateKeyPassphrase,

        @Field(like = "~/.ssh/id_ed25519-cert.pub") String sshCertFile,

        @Field(is = HOST_KEY, like = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBWP4NNXKq4jN0ulZHGiCFGNAXEIqmvvFgKDpJVPhWiH")
        String sshHostPublicKey,

        @Field(
                is = AGENT_SOCKET,
                shown = "`env:SSH_AUTH_SOCK` if no key file is set",
                like = "/run/user/1000/ssh-agent")
        String sshAgentSocket,

        @Field(is = ADDRESS, like = "bastion.example.com") String bastion,
        @Field(in = PORT, or = "22", like = "2222") int bastionPort,

        @Field(is = USER_NAME, shown = "`sshUsername`", like = "jump")
        String bastionUser,

        @Field(is = HOST_KEY, like = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBWP4NNXKq4jN0ulZHGiCFGNAXEIqmvvFgKDpJVPhWiH")
        String bastionHostPublicKey,

        @Field(like = "~/.ssh/bastion") String bastionPrivateKeyFile,

        @Field(is = HOSTNAME, shown = "the hostname reported by the host, or its FQDN on AWS", like = "cp-1")
        String hostname,

        @Field(or = "false", shown = "the first control plane, if none is marked", like = "true")
        boolean isLeader,

        @Field(
                or = "[{key: 'node-role.kubernetes.io/control-plane', value: '', effect: 'NoSchedule'}]",
                below = ControlPlane.class,
                shown = "`node-role.kubernetes.io/control-plane:NoSchedule`",
                like = "[{key: example.com/dedicated, value: database, effect: NoSchedule}]")
        List<Taint> taints,

        @Field(keys = LABEL_KEY, is = LABEL_VALUE, like = "{example.com/rack: r1}")
        Map<String, String> labels,

        @Field(keys = LABEL_KEY, is = ANNOTATION, like = "{example.com/owner: team-a}")
        Map<String, String> annotations,

        KubeletConfig kubelet,

        @Field(as = Form.OPERATING_SYSTEM, shown = "detected", like = "debian")
        String operatingSystem,

        @Field(as = Form.SECRET_REFERENCE, like = "env:SUDO_PASSWORD") @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String sudoPassword) {
    public HostConfig {
        ipv6Addresses = List.copyOf(ipv6Addresses);
        taints = List.copyOf(taints);
        labels = Sorted.copyOf(labels);
        annotations = Sorted.copyOf(annotations);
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
