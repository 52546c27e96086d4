package dev.kubeone.steps.settings;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.model.manifest.KubeletField;
import dev.kubeone.steps.render.Yaml;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds what distinguishes a KubeletConfiguration from kubeadm's default. */
public final class KubeletFileSettings {
    /** The sections whose fields count separately. Other mappings have keys that may contain dots. */
    private static final Pattern SECTIONS =
            Pattern.compile("|(authentication|authorization|logging|memorySwap|crashLoopBackOff)(\\..*)?");

    /** kubeadm's defaults, Go's values for unset fields, and what other guards compare. */
    private static final Pattern USUAL = Pattern.compile(String.join(
            "|",
            "(apiVersion|kind|cgroupDriver|containerRuntimeEndpoint|clusterDomain|rotateCertificates|serverTLSBootstrap)=.*",
            ".*=(|0s|null)|(logging\\..*|readOnlyPort)=0|maxPods=110|podPidsLimit=-1|failCgroupV1=false",
            "authentication\\.(anonymous\\.enabled=false|webhook\\.enabled=true|x509\\.clientCAFile=/etc/kubernetes/pki/ca\\.crt)",
            "authorization\\.mode=Webhook|healthzBindAddress=127\\.0\\.0\\.1|healthzPort=10248|staticPodPath=/etc/kubernetes/manifests",
            "resolvConf=(/etc|/run/systemd/resolve)/resolv\\.conf"));

    private KubeletFileSettings() {}

    /** @throws IllegalArgumentException if the text is not valid YAML */
    public static List<Setting> of(String configuration) {
        return leaves(Yaml.read(configuration)).entrySet().stream()
                .filter(leaf -> !isUsual(leaf.getKey(), leaf.getValue()))
                .map(leaf -> new Setting(
                        Setting.KUBELET,
                        Setting.CONFIG,
                        leaf.getKey(),
                        leaf.getValue().toString()))
                .toList();
    }

    /** Returns the flags of {@link KubeletField#oldFlags} in the text of kubeadm-flags.env. */
    public static List<Setting> ofFlags(String environment) {
        return Pattern.compile("--([a-z-]+)=([^ \"\n]*)")
                .matcher(environment)
                .results()
                .filter(flag -> KubeletField.ofFlag(flag.group(1))
                        .filter(field ->
                                !USUAL.matcher(field + "=" + flag.group(2)).matches())
                        .isPresent())
                .map(flag -> new Setting(Setting.KUBELET, Setting.FLAG, flag.group(1), flag.group(2)))
                .toList();
    }

    public static boolean isUsual(String path, JsonNode value) {
        return value.isContainerNode()
                ? value.isEmpty()
                : USUAL.matcher(path + "=" + value.asText()).matches();
    }

    /** Returns the values by their field names joined with dots. */
    public static Map<String, JsonNode> leaves(JsonNode configuration) {
        var leaves = new TreeMap<String, JsonNode>();
        if (configuration.isObject()) {
            collect("", configuration, leaves);
        }
        return leaves;
    }

    private static void collect(String path, JsonNode value, Map<String, JsonNode> leaves) {
        if (value.isObject() && SECTIONS.matcher(path).matches()) {
            value.properties()
                    .forEach(field ->
                            collect((path.isEmpty() ? "" : path + ".") + field.getKey(), field.getValue(), leaves));
        } else {
            leaves.put(path, value);
        }
    }
}
