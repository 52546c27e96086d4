package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.NumberCheck.GENERATION;
import static dev.kubeone.model.fields.NumberCheck.PORT;
import static dev.kubeone.model.fields.TextCheck.ADDRESS;
import static dev.kubeone.model.fields.TextCheck.AGENT_SOCKET;
import static dev.kubeone.model.fields.TextCheck.ANNOTATION;
import static dev.kubeone.model.fields.TextCheck.HOST_KEY;
import static dev.kubeone.model.fields.TextCheck.LABEL_NAME;
import static dev.kubeone.model.fields.TextCheck.LABEL_VALUE;
import static dev.kubeone.model.fields.TextCheck.METADATA_KEY;
import static dev.kubeone.model.fields.TextCheck.SSH_KEY;
import static dev.kubeone.model.fields.TextCheck.USER_NAME;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.Field.Form;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A set of identical control plane machines to provision at the provider.
 *
 * @param name Name of the node set.
 * @param replicas Number of machines.
 * @param generation Revision counter of the node set.
 * @param nodeSettings Labels, annotations and taints of the nodes.
 * @param operatingSystem Operating system of the machines.
 * @param operatingSystemSpec Operating system settings.
 * @param ssh SSH settings for the machines.
 * @param cloudProviderSpec Provider-specific machine settings.
 */
@Block("node set")
public record NodeSet(
        @Field(is = LABEL_NAME, required = true, like = "control-plane")
        String name,

        @Field(or = "1", like = "3") int replicas,
        @Field(in = GENERATION, like = "1") @Nullable Long generation,
        NodeSettings nodeSettings,
        @Field(as = Form.OPERATING_SYSTEM, like = "ubuntu") String operatingSystem,
        OperatingSystemSpec operatingSystemSpec,
        Ssh ssh,

        @Field(like = "{serverType: cx23, image: ubuntu-24.04}")
        Map<String, Object> cloudProviderSpec) {
    public NodeSet {
        cloudProviderSpec = FreeForm.copyOf(cloudProviderSpec);
    }

    /**
     * The labels, annotations and taints of the nodes.
     *
     * @param labels Labels of the nodes.
     * @param annotations Annotations of the nodes.
     * @param taints Taints of the nodes.
     */
    @Block("node settings")
    public record NodeSettings(
            @Field(keys = METADATA_KEY, is = LABEL_VALUE, like = "{example.com/rack: r1}")
            Map<String, String> labels,

            @Field(keys = METADATA_KEY, is = ANNOTATION, like = "{example.com/owner: team-a}")
            Map<String, String> annotations,

            @Field(
                    or = "[{key: 'node-role.kubernetes.io/control-plane', value: '', effect: 'NoSchedule'}]",
                    shown = "`node-role.kubernetes.io/control-plane:NoSchedule`",
                    like = "[{key: example.com/dedicated, value: database, effect: NoSchedule}]")
            List<Taint> taints) {
        public NodeSettings {
            labels = Sorted.copyOf(labels);
            annotations = Sorted.copyOf(annotations);
            taints = List.copyOf(taints);
        }
    }

    /** @param distUpgradeOnBoot Upgrade packages when a machine boots for the first time. */
    @Block("operating system settings")
    public record OperatingSystemSpec(boolean distUpgradeOnBoot) {}

    /**
     * The SSH settings for the machines.
     *
     * @param publicKeys SSH public keys that are authorized to log in.
     * @param port TCP port of the SSH server.
     * @param username SSH user. Must be root or have passwordless sudo.
     * @param privateKeyFile Path to the SSH private key.
     * @param certFile Path to the OpenSSH certificate for the private key.
     * @param hostPublicKey Expected SSH host key.
     * @param agentSocket Socket of an SSH agent that provides the key.
     * @param bastion Bastion (jump host) through which to connect.
     * @param bastionPort TCP port of the bastion's SSH server.
     * @param bastionUser SSH user on the bastion.
     * @param bastionHostPublicKey Expected SSH host key of the bastion.
     */
    @Block("SSH settings")
    public record Ssh(
            @Field(
                    is = SSH_KEY,
                    like = "[ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBWP4NNXKq4jN0ulZHGiCFGNAXEIqmvvFgKDpJVPhWiH ops]")
            List<String> publicKeys,

            @Field(in = PORT, or = "22") int port,
            @Field(is = USER_NAME, or = "root") String username,
            @Field(like = "~/.ssh/id_ed25519") String privateKeyFile,
            @Field(like = "~/.ssh/id_ed25519-cert.pub") String certFile,

            @Field(
                    is = HOST_KEY,
                    like = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBWP4NNXKq4jN0ulZHGiCFGNAXEIqmvvFgKDpJVPhWiH")
            String hostPublicKey,

            @Field(is = AGENT_SOCKET, or = "env:SSH_AUTH_SOCK")
            String agentSocket,

            @Field(is = ADDRESS, like = "bastion.example.com")
            String bastion,

            @Field(in = PORT, or = "22") int bastionPort,
            @Field(is = USER_NAME, or = "root") String bastionUser,

            @Field(
                    is = HOST_KEY,
                    like = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBWP4NNXKq4jN0ulZHGiCFGNAXEIqmvvFgKDpJVPhWiH")
            String bastionHostPublicKey) {
        public Ssh {
            publicKeys = List.copyOf(publicKeys);
        }
    }
}
