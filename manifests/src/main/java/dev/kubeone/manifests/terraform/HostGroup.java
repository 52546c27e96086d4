package dev.kubeone.manifests.terraform;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.Scalars;
import dev.kubeone.manifests.schema.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;

/** A group of hosts with shared settings. Addresses are lists, and all other attributes apply to every host. */
record HostGroup(Attributes group, Diagnostics diagnostics) {
    private static final String PUBLIC = "public_address";
    private static final String PRIVATE = "private_address";
    private static final String BASTION = "bastion";
    private static final String KUBELET = "kubelet";

    /** Maps per-host list attributes to manifest fields. */
    private static final Map<String, String> BY_HOST = Map.of(
            PUBLIC,
            "publicAddress",
            PRIVATE,
            "privateAddress",
            "ipv6_addresses",
            "ipv6Addresses",
            "hostnames",
            "hostname",
            "ssh_hosts_keys",
            "sshHostPublicKey");

    /** Maps shared attributes to manifest fields. */
    private static final Map<String, String> SHARED = Map.ofEntries(
            Map.entry("operating_system", "operatingSystem"),
            Map.entry("ssh_user", "sshUsername"),
            Map.entry("ssh_port", "sshPort"),
            Map.entry("ssh_private_key_file", "sshPrivateKeyFile"),
            Map.entry("ssh_cert_file", "sshCertFile"),
            Map.entry("ssh_agent_socket", "sshAgentSocket"),
            Map.entry(BASTION, "bastion"),
            Map.entry("bastion_port", "bastionPort"),
            Map.entry("bastion_user", "bastionUser"),
            Map.entry("bastion_host_key", "bastionHostPublicKey"),
            Map.entry("bastion_private_key_file", "bastionPrivateKeyFile"),
            Map.entry("labels", "labels"),
            Map.entry("annotations", "annotations"));

    /** Names of all attributes. */
    static Stream<String> names() {
        return Stream.of(BY_HOST.keySet(), SHARED.keySet(), List.of(KUBELET)).flatMap(names -> names.stream());
    }

    /** Returns the hosts in manifest format. On error, reports it and returns empty. */
    Optional<List<Node>> hosts() {
        List<String> names = BY_HOST.keySet().stream().sorted().toList();
        List<Optional<List<Node>>> lists = names.stream().map(group::list).toList();
        if (lists.stream().anyMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        List<Node> publics = items(names, lists, PUBLIC);
        List<Node> privates = items(names, lists, PRIVATE);
        if (!publics.isEmpty() && privates.size() > publics.size()) {
            String message = "has " + privates.size() + " entries, but " + PUBLIC + " has " + publics.size();
            diagnostics.problem(
                    group.path().child(PRIVATE),
                    privates.get(publics.size()),
                    message,
                    "Provide the same number of entries in both lists, or only one list");
            return Optional.empty();
        }
        List<NodeTuple> shared = shared();
        List<Node> leading = publics.isEmpty() ? privates : publics;
        List<Node> hosts = new ArrayList<>();
        for (int i = 0; i < leading.size(); i++) {
            List<NodeTuple> fields = new ArrayList<>();
            for (int list = 0; list < names.size(); list++) {
                add(
                        fields,
                        BY_HOST.getOrDefault(names.get(list), names.get(list)),
                        lists.get(list).orElseThrow(),
                        i);
            }
            fields.addAll(shared);
            hosts.add(Trees.mapping(fields, leading.get(i).getStartMark()));
        }
        warnOfSurplus(items(names, lists, "hostnames"), hosts.size());
        return Optional.of(hosts);
    }

    private static List<Node> items(List<String> names, List<Optional<List<Node>>> lists, String name) {
        return lists.get(names.indexOf(name)).orElseThrow();
    }

    private static void add(List<NodeTuple> fields, String field, List<Node> values, int index) {
        if (index < values.size() && !Scalars.isNull(values.get(index))) {
            fields.add(field(field, values.get(index)));
        }
    }

    private List<NodeTuple> shared() {
        boolean direct = group.get(BASTION).isEmpty();
        List<NodeTuple> fields = new ArrayList<>();
        SHARED.keySet().stream()
                .sorted()
                // Modules output the bastion port and user even if there is no bastion.
                .filter(name -> !direct || !name.startsWith(BASTION))
                .forEach(name ->
                        group.get(name).ifPresent(value -> fields.add(field(SHARED.getOrDefault(name, name), value))));
        group.get(KUBELET)
                .flatMap(value -> KubeletOutputs.of(value, group.path().child(KUBELET), diagnostics))
                .ifPresent(value -> fields.add(field("kubelet", value)));
        return fields;
    }

    private void warnOfSurplus(List<Node> hostnames, int hosts) {
        if (hostnames.size() > hosts) {
            diagnostics.warning(
                    group.path().child("hostnames"),
                    hostnames.get(hosts),
                    "has " + hostnames.size() + " entries for " + hosts + " addresses; the extra entries are ignored");
        }
    }

    private static NodeTuple field(String name, Node value) {
        return new NodeTuple(Trees.text(name, value.getStartMark()), value);
    }
}
