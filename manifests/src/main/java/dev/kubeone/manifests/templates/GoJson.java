package dev.kubeone.manifests.templates;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.kubeone.manifests.gotemplate.Go;
import dev.kubeone.model.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Encodes template data as Go's encoding/json encodes KubeOne's types. */
final class GoJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** The fields that are encoded even if they are empty. */
    private static final Set<String> ALWAYS = Set.of(("caFile cidr configFilePath customEncryptionConfiguration"
                    + " disableBundledCSIDrivers enableGatewayAPI enableHubble enableL2Announcements"
                    + " enableLocalRedirectPolicy excludeCIDRs gateway host infraNamespace iptables ipv6Addresses ipvs"
                    + " issuerUrl kubeProxyReplacement policyFilePath privateAddress publicAddress replicas requiredClaim"
                    + " scheduler skipInstallation storageProfile strictARP")
            .split(" "));

    private GoJson() {}

    /** @param fields the values by their names in the manifest */
    static String of(Map<String, Object> fields) {
        var object = NODES.objectNode();
        fields.forEach((name, value) -> {
            if (ALWAYS.contains(name) || Go.isTrue(value)) {
                object.set(name, tree(value));
            }
        });
        return object.toString();
    }

    private static JsonNode tree(Object typed) {
        var value = Go.bare(typed);
        if (value instanceof Go.Struct struct && !struct.absent()) {
            return NODES.rawValueNode(new RawValue(struct.json().get()));
        }
        if (value instanceof Map<?, ?> map) {
            var object = NODES.objectNode();
            map.forEach((key, each) -> object.set(key.toString(), tree(each)));
            return object;
        }
        if (value instanceof List<?> list) {
            return list.isEmpty()
                    ? NODES.nullNode()
                    : NODES.arrayNode().addAll(list.stream().map(GoJson::tree).toList());
        }
        return value instanceof Go.Marker || value instanceof Go.Struct
                ? NODES.nullNode()
                : Json.MAPPER.valueToTree(value);
    }
}
