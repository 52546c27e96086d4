package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.map;
import static dev.kubeone.manifests.fields.Kinds.text;
import static dev.kubeone.manifests.fields.Kinds.texts;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.manifests.rules.HostKeys;
import dev.kubeone.manifests.rules.NumberCheck;
import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.Values;
import dev.kubeone.manifests.schema.WholeNumber;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.HostConfigBuilder;
import dev.kubeone.model.manifest.KubeletConfig;
import dev.kubeone.model.manifest.Taint;
import java.util.List;
import java.util.Map;

/** Fields of {@link HostConfig}. */
final class HostFields {
    private static final int SSH_PORT = 22;

    static final Choice OPERATING_SYSTEMS = new Choice(OsCatalog.shipped().names());

    static final Field<String> PUBLIC_ADDRESS = text(
                    "publicAddress", TextCheck.ADDRESS, "Address that the worker uses to connect to the host over SSH.")
            .orDerived("`privateAddress`")
            .like("203.0.113.11");
    static final Field<List<String>> IPV6_ADDRESSES = texts(
                    "ipv6Addresses", TextCheck.IPV6_ADDRESS, "IPv6 addresses of the host.")
            .like("[\"2001:db8::11\"]");
    static final Field<String> PRIVATE_ADDRESS = text(
                    "privateAddress", TextCheck.ADDRESS, "Address that other nodes use to reach the host.")
            .orDerived("`publicAddress`")
            .like("192.168.0.11");
    static final Field<Integer> SSH_PORT_FIELD = Field.of(
                    "sshPort", new WholeNumber(NumberCheck.PORT), "TCP port of the SSH server.")
            .or(SSH_PORT)
            .like("2222");
    static final Field<String> SSH_USERNAME = text(
                    "sshUsername", TextCheck.USER_NAME, "SSH user. Must be root or be allowed to use sudo.")
            .or("root")
            .like("ubuntu");
    static final Field<String> SSH_PRIVATE_KEY_FILE = text(
                    "sshPrivateKeyFile",
                    TextCheck.ANY,
                    "Path to the SSH private key. A relative path is resolved against the manifest's directory, "
                            + "and `~` is the home directory.")
            .like("~/.ssh/id_ed25519");
    static final Field<String> SSH_PRIVATE_KEY_PASSPHRASE = Field.of(
                    "sshPrivateKeyPassphrase",
                    Kinds.SECRET_REFERENCE,
                    "Reference to the passphrase of the private key. Not available in KubeOne.")
            .like("env:SSH_KEY_PASSPHRASE");
    static final Field<String> SUDO_PASSWORD = Field.of(
                    "sudoPassword",
                    Kinds.SECRET_REFERENCE,
                    "Reference to the SSH user's password, if sudo requires one. Not available in KubeOne.")
            .like("env:SUDO_PASSWORD");
    static final Field<String> SSH_CERT_FILE = text(
                    "sshCertFile", TextCheck.ANY, "Path to the OpenSSH certificate for the private key.")
            .like("~/.ssh/id_ed25519-cert.pub");
    static final Field<String> SSH_HOST_PUBLIC_KEY = text(
                    "sshHostPublicKey",
                    TextCheck.HOST_KEY,
                    "Expected SSH host key. If omitted, the host is verified against known_hosts.")
            .like("ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBWP4NNXKq4jN0ulZHGiCFGNAXEIqmvvFgKDpJVPhWiH");
    static final Field<String> SSH_AGENT_SOCKET = text(
                    "sshAgentSocket", TextCheck.AGENT_SOCKET, "Socket of an SSH agent that provides the key.")
            .orDerived("`env:SSH_AUTH_SOCK` if no key file is set")
            .like("/run/user/1000/ssh-agent");
    static final Field<String> BASTION = text(
                    "bastion", TextCheck.ADDRESS, "Bastion (jump host) through which to connect to the host.")
            .like("bastion.example.com");
    static final Field<Integer> BASTION_PORT = Field.of(
                    "bastionPort", new WholeNumber(NumberCheck.PORT), "TCP port of the bastion's SSH server.")
            .or(SSH_PORT)
            .like("2222");
    static final Field<String> BASTION_USER = text("bastionUser", TextCheck.USER_NAME, "SSH user on the bastion.")
            .orDerived("`sshUsername`")
            .like("jump");
    static final Field<String> BASTION_HOST_PUBLIC_KEY = text(
                    "bastionHostPublicKey", TextCheck.HOST_KEY, "Expected SSH host key of the bastion.")
            .like("ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBWP4NNXKq4jN0ulZHGiCFGNAXEIqmvvFgKDpJVPhWiH");
    static final Field<String> BASTION_PRIVATE_KEY_FILE = text(
                    "bastionPrivateKeyFile",
                    TextCheck.ANY,
                    "Path to the private key for the bastion, if it differs from the host's key.")
            .like("~/.ssh/bastion");
    static final Field<String> HOSTNAME = text("hostname", TextCheck.HOSTNAME, "Name of the node.")
            .orDerived("the hostname reported by the host, or its FQDN on AWS")
            .like("cp-1");
    static final Field<Boolean> IS_LEADER = Field.of(
                    "isLeader", Kinds.SWITCH, "Initialize the cluster on this control plane host.")
            .or(false, "the first control plane, if none is marked")
            .like("true");
    static final Field<Map<String, String>> LABELS = map(
                    "labels",
                    TextCheck.LABEL_KEY,
                    TextCheck.LABEL_VALUE,
                    "Labels of the node. A key with a trailing `-` and an empty value removes the label.")
            .like("{example.com/rack: r1}");
    static final Field<Map<String, String>> ANNOTATIONS = map(
                    "annotations",
                    TextCheck.LABEL_KEY,
                    TextCheck.ANNOTATION,
                    "Annotations of the node. A key with a trailing `-` and an empty value removes the annotation.")
            .like("{example.com/owner: team-a}");
    static final Field<KubeletConfig> KUBELET =
            Field.of("kubelet", KubeletFields.SHAPE, "Kubelet settings for this host.");
    static final Field<String> OPERATING_SYSTEM = Field.of(
                    "operatingSystem", OPERATING_SYSTEMS, "Operating system of the host.")
            .orDerived("detected")
            .like("debian");

    static final Shape<HostConfig> CONTROL_PLANE = shape(
            "control plane host",
            List.of(TaintFields.CONTROL_PLANE),
            "`node-role.kubernetes.io/control-plane:NoSchedule`");
    static final Shape<HostConfig> WORKER = shape("worker host", List.of(), "");

    private HostFields() {}

    /** {@code taints: []} removes the default control plane taint. Omitting the field keeps it. */
    private static Shape<HostConfig> shape(String title, List<Taint> defaultTaints, String defaultText) {
        Field<List<Taint>> taints = Field.of("taints", new ListOf<>(TaintFields.SHAPE), "Taints of the node.")
                .or(defaultTaints, defaultText)
                .like("[{key: example.com/dedicated, value: database, effect: NoSchedule}]");
        return Kinds.shape(
                title,
                v -> host(v, v.get(taints)),
                PUBLIC_ADDRESS,
                IPV6_ADDRESSES,
                PRIVATE_ADDRESS,
                SSH_PORT_FIELD,
                SSH_USERNAME,
                SSH_PRIVATE_KEY_FILE,
                SSH_PRIVATE_KEY_PASSPHRASE,
                SSH_CERT_FILE,
                SSH_HOST_PUBLIC_KEY,
                SSH_AGENT_SOCKET,
                BASTION,
                BASTION_PORT,
                BASTION_USER,
                BASTION_HOST_PUBLIC_KEY,
                BASTION_PRIVATE_KEY_FILE,
                HOSTNAME,
                IS_LEADER,
                taints,
                LABELS,
                ANNOTATIONS,
                KUBELET,
                OPERATING_SYSTEM,
                SUDO_PASSWORD);
    }

    private static HostConfig host(Values v, List<Taint> taints) {
        String keyFile = v.get(SSH_PRIVATE_KEY_FILE);
        return HostConfigBuilder.builder()
                .publicAddress(either(v.get(PUBLIC_ADDRESS), v.get(PRIVATE_ADDRESS)))
                .ipv6Addresses(v.get(IPV6_ADDRESSES))
                .privateAddress(either(v.get(PRIVATE_ADDRESS), v.get(PUBLIC_ADDRESS)))
                .sshPort(v.get(SSH_PORT_FIELD))
                .sshUsername(v.get(SSH_USERNAME))
                .sshPrivateKeyFile(keyFile)
                .sshPrivateKeyPassphrase(v.get(SSH_PRIVATE_KEY_PASSPHRASE))
                .sshCertFile(v.get(SSH_CERT_FILE))
                .sshHostPublicKey(hostKey(v.get(SSH_HOST_PUBLIC_KEY)))
                .sshAgentSocket(either(v.get(SSH_AGENT_SOCKET), keyFile.isEmpty() ? "env:SSH_AUTH_SOCK" : ""))
                .sudoPassword(v.get(SUDO_PASSWORD))
                .bastion(v.get(BASTION))
                .bastionPort(v.get(BASTION_PORT))
                .bastionUser(either(v.get(BASTION_USER), v.get(SSH_USERNAME)))
                .bastionHostPublicKey(hostKey(v.get(BASTION_HOST_PUBLIC_KEY)))
                .bastionPrivateKeyFile(v.get(BASTION_PRIVATE_KEY_FILE))
                .hostname(v.get(HOSTNAME))
                .isLeader(v.get(IS_LEADER))
                .taints(taints)
                .labels(v.get(LABELS))
                .annotations(v.get(ANNOTATIONS))
                .kubelet(v.get(KUBELET))
                .operatingSystem(v.get(OPERATING_SYSTEM))
                .build();
    }

    private static String hostKey(String text) {
        return HostKeys.line(text).orElse("");
    }

    private static String either(String first, String second) {
        return first.isEmpty() ? second : first;
    }
}
