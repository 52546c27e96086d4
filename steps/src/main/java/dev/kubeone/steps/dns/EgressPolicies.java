package dev.kubeone.steps.dns;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.model.network.IpAddress;
import java.util.List;
import java.util.stream.Stream;

/** A cluster's NetworkPolicies, judged by the DNS queries that they allow. */
public record EgressPolicies(List<JsonNode> all) {
    private static final int DNS = 53;

    /** Returns those that let pods query CoreDNS's pods, while no policy lets the same pods query the address. */
    List<String> blocking(IpAddress address) {
        return all.stream()
                .filter(policy -> dnsRules(policy)
                        .anyMatch(rule -> rule.path("to").valueStream().anyMatch(peer -> mayBeCoreDns(policy, peer))))
                .filter(policy -> all.stream()
                        .filter(other -> coversPods(other, policy))
                        .flatMap(EgressPolicies::dnsRules)
                        .noneMatch(rule -> allows(rule, address)))
                .map(policy ->
                        namespace(policy) + "/" + policy.at("/metadata/name").asText())
                .sorted()
                .toList();
    }

    private static Stream<JsonNode> dnsRules(JsonNode policy) {
        return policy.at("/spec/egress")
                .valueStream()
                .filter(any -> policy.at("/spec/policyTypes")
                        .valueStream()
                        .anyMatch(type -> type.asText().equals("Egress")))
                .filter(rule -> rule.path("ports").isEmpty()
                        || rule.path("ports").valueStream().anyMatch(EgressPolicies::isDns));
    }

    private static boolean isDns(JsonNode port) {
        var first = port.path("port").asInt(0);
        var last = port.path("endPort").asInt(first);
        return port.path("protocol").asText().equals("UDP")
                && (!port.has("port") || port.path("port").asText().equals("dns") || (first <= DNS && DNS <= last));
    }

    /** The labels of kube-system other than its name, and expressions, may match. */
    private static boolean mayBeCoreDns(JsonNode policy, JsonNode peer) {
        var namespace = peer.has("namespaceSelector")
                ? peer.at("/namespaceSelector/matchLabels")
                        .path("kubernetes.io/metadata.name")
                        .asText("kube-system")
                : namespace(policy);
        return !peer.has("ipBlock")
                && namespace.equals("kube-system")
                && peer.at("/podSelector/matchLabels")
                        .valueStream()
                        .allMatch(label -> label.asText().equals("kube-dns"));
    }

    private static boolean coversPods(JsonNode wide, JsonNode narrow) {
        var pods = wide.at("/spec/podSelector");
        return namespace(wide).equals(namespace(narrow))
                && (pods.valueStream().allMatch(JsonNode::isEmpty) || pods.equals(narrow.at("/spec/podSelector")));
    }

    /** A named port matches only pods. */
    private static boolean allows(JsonNode rule, IpAddress address) {
        var ports = rule.path("ports");
        return (ports.isEmpty()
                        || ports.valueStream()
                                .anyMatch(port ->
                                        isDns(port) && !port.path("port").isTextual()))
                && (rule.path("to").isEmpty()
                        || rule.path("to")
                                .valueStream()
                                .map(peer -> peer.path("ipBlock"))
                                .anyMatch(block -> contains(block.path("cidr"), address)
                                        && block.path("except")
                                                .valueStream()
                                                .noneMatch(except -> contains(except, address))));
    }

    private static boolean contains(JsonNode cidr, IpAddress address) {
        return Cidr.parse(cidr.asText())
                .filter(range -> range.contains(address))
                .isPresent();
    }

    private static String namespace(JsonNode policy) {
        return policy.at("/metadata/namespace").asText();
    }
}
