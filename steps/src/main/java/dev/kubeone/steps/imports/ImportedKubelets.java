package dev.kubeone.steps.imports;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.kubeone.model.manifest.KubeletField;
import dev.kubeone.model.manifest.OwnedSettings;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.steps.settings.KubeletFileSettings;
import dev.kubeone.steps.settings.Setting;
import dev.kubeone.steps.settings.SettingsReport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the settings of each kubelet. A kubelet reports all its fields with their defaults, so a field counts if a file on
 * the control plane or kubeadm's ConfigMap sets it, or if the nodes disagree.
 */
final class ImportedKubelets {
    /** These differ by host without being a choice. */
    private static final Pattern OF_HOST = Pattern.compile(
            "providerID|registerWithTaints|tls(Cert|PrivateKey)File|containerRuntimeEndpoint|serverTLSBootstrap|rotateCertificates");

    private static final Pattern FLAG = Pattern.compile("(?<![^\\s\"'])--([a-z][a-z0-9-]*)");

    private final Map<String, Map<String, JsonNode>> byNode;
    private final Set<String> fields;

    private ImportedKubelets(Map<String, Map<String, JsonNode>> byNode, Set<String> fields) {
        this.byNode = byNode;
        this.fields = fields;
    }

    static ImportedKubelets read(SettingsReport report, List<String> nodes, Additions additions) {
        var fields = new TreeSet<>(inFiles(report));
        fields.addAll(inExtraFlags(report, additions));
        var byNode = new LinkedHashMap<String, Map<String, JsonNode>>();
        nodes.forEach(node -> byNode.put(node, reportedBy(node, report, additions)));
        fields.addAll(
                differing(byNode.values().stream().filter(own -> !own.isEmpty()).toList()));
        fields.removeIf(OF_HOST.asMatchPredicate());
        var shared = KubeletFileSettings.leaves(Yaml.read(report.text("KubeletConfiguration")));
        byNode.replaceAll((node, own) -> own.isEmpty() ? shared : own);
        return new ImportedKubelets(byNode, fields);
    }

    private static List<String> inFiles(SettingsReport report) {
        var dropIns = report.names("kubelet-drop-in/").stream().map("kubelet-drop-in/"::concat);
        var configured = Stream.concat(Stream.of("KubeletConfiguration", "kubelet"), dropIns)
                .flatMap(name -> KubeletFileSettings.of(report.text(name)).stream());
        var flags = KubeletFileSettings.ofFlags(report.text("kubelet-flags")).stream()
                .flatMap(flag -> KubeletField.ofFlag(flag.name()).stream());
        return Stream.concat(configured.map(Setting::name), flags.map(KubeletField::name))
                .toList();
    }

    /** The values come from the kubelets' reports. A note has only the name, because a value may be a secret. */
    private static List<String> inExtraFlags(SettingsReport report, Additions additions) {
        var flags = FLAG.matcher(report.text("kubelet-extra"))
                .results()
                .map(flag -> flag.group(1))
                .toList();
        flags.stream()
                .filter(flag -> KubeletField.ofFlag(flag).isEmpty() && !flag.matches("node-ip|hostname-override"))
                .forEach(
                        flag -> additions.note(
                                "the kubelet flag --" + flag + " in KUBELET_EXTRA_ARGS on " + report.text("node")
                                        + " is not imported; it stays on its host, but new hosts get it only if you set it under kubeletConfig or files"));
        return flags.stream()
                .flatMap(flag -> KubeletField.ofFlag(flag).stream())
                .map(KubeletField::name)
                .toList();
    }

    private static Map<String, JsonNode> reportedBy(String node, SettingsReport report, Additions additions) {
        var own = KubeletFileSettings.leaves(
                Yaml.read(report.text("configz/" + node)).path("kubeletconfig"));
        if (own.isEmpty() && !report.has(ClusterImport.EXPIRED)) {
            additions.note("the kubelet on " + node
                    + " did not report its settings; those in kubeadm's ConfigMap are assumed");
        }
        return own;
    }

    private static List<String> differing(List<Map<String, JsonNode>> reports) {
        return reports.stream()
                .flatMap(own -> own.entrySet().stream())
                .filter(field ->
                        reports.stream().anyMatch(other -> !field.getValue().equals(other.get(field.getKey()))))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the settings that all nodes have with the same value. */
    List<Setting> common() {
        return byNode.keySet().stream()
                .limit(1)
                .flatMap(node -> all(node).stream())
                .filter(setting -> byNode.keySet().stream()
                        .allMatch(node -> value(node, setting.name()).toString().equals(setting.value())))
                .toList();
    }

    /** Returns the node's settings, including the common ones. */
    List<Setting> all(String node) {
        return fields.stream()
                .filter(field ->
                        !value(node, field).isMissingNode() && !KubeletFileSettings.isUsual(field, value(node, field)))
                .map(field -> new Setting(
                        Setting.KUBELET,
                        Setting.CONFIG,
                        field,
                        value(node, field).toString()))
                .toList();
    }

    private JsonNode value(String node, String field) {
        return byNode.getOrDefault(node, Map.of()).getOrDefault(field, MissingNode.getInstance());
    }

    /** Returns the field for a setting in a block of kubelet settings, or empty if such a block cannot have it. */
    static Optional<String> field(Setting setting) {
        var instead = OwnedSettings.kubelet(setting.name());
        if (setting.looksSecret()) {
            return Optional.empty();
        }
        return instead.isEmpty()
                ? Optional.of("extraConfig." + setting.name())
                : Optional.of(setting.name()).filter(KubeletField::isField);
    }
}
