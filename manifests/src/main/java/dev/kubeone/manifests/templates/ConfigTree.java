package dev.kubeone.manifests.templates;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.manifests.gotemplate.Go;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.manifest.Cni;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Converts a manifest to {@code .Config}, with the types that its fields have in KubeOne. */
final class ConfigTree {
    /** Distinguishes the fields of a record from the keys of a map, which a manifest cannot start with it. */
    private static final String FIELD = "\0";

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .propertyNamingStrategy(new MarkFields())
            .addMixIn(CloudProvider.Aws.class, WithUnsetFields.class)
            .build();

    /** Sections that can have no fields. */
    private static final Pattern EMPTY = Pattern.compile("(cloudProvider|clusterNetwork\\.(cni|kubeProxy))\\.\\w+");

    /** Sections that the manifest reader fills in, but that are nil in KubeOne unless they are set. */
    private static final Pattern OPTIONAL = Pattern.compile(
            "registryConfiguration|clusterNetwork\\.kubeProxy|controlPlaneComponents(\\.\\w+)?|.*\\.tlsConfig");

    private static final Pattern FEATURE = Pattern.compile("features\\.(?!metricsServer)\\w+");
    private static final Pattern POINTER = Pattern.compile(".*\\.(maxPods|podPidsLimit|imageGC\\w+Percent|publicIP"
            + "|nodeCIDRMaskSizeIPv.|deployPodDisruptionBudget|deviceOwnershipFromSecurityContext)"
            + "|(features\\.coreDNS|dynamicWorkers\\.\\*)\\.replicas");
    private static final Pattern NUMBER = Pattern.compile(".*\\.(mtu|generation|quotaBackendBytes)");
    private static final Pattern DURATION =
            Pattern.compile(".*\\.(image\\w+GCAge|\\w+Timeout|timeout|\\w+ValidityPeriod)");

    private final ConfigMethods methods;
    private final CloudData cloud;

    private ConfigTree(KubeOneCluster manifest, CloudData cloud) {
        this.methods = new ConfigMethods(manifest);
        this.cloud = cloud;
    }

    static Go.Struct of(KubeOneCluster manifest, CloudData cloud) {
        return new ConfigTree(manifest, cloud).struct("", JSON.valueToTree(manifest));
    }

    /** @param path has a * for each list index and map key */
    private Object value(String path, JsonNode node) {
        if (node.isArray()) {
            return node.valueStream().map(each -> value(path + ".*", each)).toList();
        }
        if (node.isObject()) {
            var marked = node.propertyStream().anyMatch(each -> each.getKey().startsWith(FIELD));
            return marked || EMPTY.matcher(path).matches() ? struct(path, node) : map(path, node);
        }
        if (node.isTextual()) {
            return text(path, node.asText());
        }
        Object scalar = node.isNull() ? Go.Marker.NIL : node.isNumber() ? node.numberValue() : node.asBoolean();
        if (POINTER.matcher(path).matches()) {
            return new Go.Pointer(scalar);
        }
        return node.isNull() && NUMBER.matcher(path).matches() ? 0 : scalar;
    }

    private Map<String, Object> map(String path, JsonNode node) {
        var map = new TreeMap<String, Object>();
        node.properties().forEach(each -> map.put(each.getKey(), value(path + ".*", each.getValue())));
        return map;
    }

    private Go.Struct struct(String path, JsonNode node) {
        var fields = new LinkedHashMap<String, Object>();
        for (var field : node.properties()) {
            var name = field.getKey().replace(FIELD, "");
            fields.put(name, value(path.isEmpty() ? name : path + "." + name, field.getValue()));
        }
        var members = new TreeMap<String, Object>();
        fields.forEach((name, value) -> members.put(GoNames.of(name), value));
        methods.add(path, members);
        return new Go.Struct(members, () -> GoJson.of(fields), isAbsent(path, fields));
    }

    private static boolean isAbsent(String path, Map<String, Object> fields) {
        return FEATURE.matcher(path).matches()
                ? Boolean.FALSE.equals(fields.get("enable"))
                : OPTIONAL.matcher(path).matches() && fields.values().stream().noneMatch(Go::isTrue);
    }

    private Object text(String path, String text) {
        if (DURATION.matcher(path).matches()) {
            return text.isEmpty() && path.endsWith("Period") ? new Go.Pointer(Go.Marker.NIL) : GoDurations.of(text);
        }
        return switch (path.substring(path.lastIndexOf('.') + 1)) {
            case "cloudConfig" -> cloud.cloudConfig();
            case "csiConfig" -> cloud.csiConfig();
            case "kubeProxyReplacement" -> new Cni.Cilium(text, false, false, false, false).replacesKubeProxy();
            case "ipFamily" -> ipFamily(text);
            case "hostname", "operatingSystem" -> text.isEmpty() ? detected(path) : text;
            default -> secret(path, text);
        };
    }

    private Object secret(String path, String text) {
        if (path.startsWith("containerRuntime.") && path.contains(".auth.")) {
            return cloud.registrySecret(text);
        }
        return text.startsWith("sealed:")
                ? new Go.Unavailable("is a secret that templates cannot read", "Pass it as a parameter", "sealed")
                : text;
    }

    /** KubeOne fills these in from the host. Templates are rendered without observing hosts. */
    private static Go.Unavailable detected(String path) {
        return new Go.Unavailable(
                "is not detected from the host", "Set " + path.replace(".*", "[]") + " in the manifest", "");
    }

    private static Go.Named ipFamily(String family) {
        return new Go.Named(
                family,
                Map.of(
                        "IsDualstack", new Go.Method("(contains \"+\" %s)", family.contains("+")),
                        "IsIPv6Primary", new Go.Method("(hasPrefix \"IPv6\" %s)", family.startsWith("IPv6"))));
    }

    private static final class MarkFields extends PropertyNamingStrategies.NamingBase {
        private static final long serialVersionUID = 1;

        @Override
        public String translate(String name) {
            return FIELD + name;
        }
    }

    @JsonInclude(JsonInclude.Include.ALWAYS)
    private interface WithUnsetFields {}
}
