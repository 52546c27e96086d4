package dev.kubeone.steps.imports;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.model.manifest.ControlPlaneComponents;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.OwnedSettings;
import dev.kubeone.model.manifest.PodSettings;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.kubeadm.ComponentArguments;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.steps.settings.Setting;
import dev.kubeone.steps.settings.SettingsReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Imports the settings of the static pods of one control plane. */
record ImportedComponents(KubeOneCluster manifest, SettingsReport report, Additions additions) {
    private static final String ROOT = "controlPlaneComponents.";

    /** The flags that have a field of their own, by component and name. */
    private static final Map<String, String> FIELDS = Map.of(
            "kube-apiserver service-node-port-range", "clusterNetwork.nodePortRange",
            "kube-apiserver tls-cipher-suites", "tlsCipherSuites.apiServer",
            "kube-controller-manager node-cidr-mask-size", "clusterNetwork.nodeCIDRMaskSizeIPv4",
            "kube-controller-manager node-cidr-mask-size-ipv4", "clusterNetwork.nodeCIDRMaskSizeIPv4",
            "kube-controller-manager node-cidr-mask-size-ipv6", "clusterNetwork.nodeCIDRMaskSizeIPv6",
            "etcd cipher-suites", "tlsCipherSuites.etcd",
            "etcd quota-backend-bytes", ROOT + "etcd.quotaBackendBytes",
            "etcd auto-compaction-mode", ROOT + "etcd.autoCompactionMode",
            "etcd auto-compaction-retention", ROOT + "etcd.autoCompactionRetention");

    static String advertisedAddress(SettingsReport report) {
        var flag = Pattern.compile("--advertise-address=([\\w.:]+)").matcher(report.text(ComponentFlags.API_SERVER));
        return flag.find() ? flag.group(1) : "";
    }

    /** Returns the settings that the manifest can express. */
    List<Setting> add(List<Setting> lost) {
        var imported = new ArrayList<Setting>();
        for (var field : manifest.controlPlaneComponents().byField().keySet()) {
            for (var setting : lost) {
                if (setting.component().equals(ControlPlaneComponents.program(field))) {
                    obstacle(field, setting).ifPresentOrElse(why -> additions.notExpressed(setting, why), () -> {
                        add(field, setting);
                        imported.add(setting);
                    });
                }
            }
        }
        lost.stream()
                .filter(setting -> setting.component().equals(Setting.CONTAINERD))
                .forEach(
                        setting -> additions.notExpressed(
                                setting,
                                "set it in a file in /etc/containerd/conf.d under files, or under containerRuntime.containerd"));
        return imported;
    }

    private Optional<String> obstacle(String field, Setting setting) {
        if (setting.kind().equals(Setting.CONTAINER)) {
            return Optional.of("run it as a static pod of its own, under files");
        }
        if (setting.looksSecret()) {
            return Optional.of("it looks like a secret, and the manifest would store it unencrypted");
        }
        var address = advertisedAddress(report);
        if (!address.isEmpty()
                && Pattern.compile("(?<![\\d.])" + Pattern.quote(address) + "(?!\\d)")
                        .matcher(setting.value())
                        .find()
                && !setting.name().matches("(?i)no_proxy")) {
            return Optional.of("it contains the address of this host, and all control planes share one value");
        }
        if (!setting.kind().equals(Setting.FLAG)
                || FIELDS.containsKey(setting.component() + " " + setting.name())
                || setting.name().matches("feature-gates|" + Encryption.FLAG)) {
            return Optional.empty();
        }
        if (setting.name().equals("anonymous-auth")) {
            return Optional.of("the kubelet's probes are anonymous")
                    .filter(any -> setting.value().equals("false"));
        }
        if (ComponentArguments.settings(manifest, setting.component()).sets(setting.name())) {
            return Optional.of("the manifest sets fewer values; list all of them under extraArgs");
        }
        return OwnedSettings.flag(field, setting.name()).map(instead -> "runs set this flag");
    }

    private void add(String field, Setting setting) {
        switch (setting.kind()) {
            case Setting.FLAG -> flag(field, setting);
            case Setting.ENV ->
                additions.append(
                        ROOT + field + ".extraEnvs", new PodSettings.Variable(setting.name(), setting.value()));
            case Setting.MOUNT -> additions.append(ROOT + field + ".extraVolumes", volume(setting));
            default -> additions.append(ROOT + field + ".patches", Map.of("patch", text(setting.value())));
        }
    }

    /** A new control plane has only the directories in which the manifest has files. */
    private static JsonNode volume(Setting setting) {
        var volume = (ObjectNode) Yaml.read(setting.value());
        return volume.path("pathType").asText().equals("Directory")
                ? volume.put("pathType", "DirectoryOrCreate")
                : volume;
    }

    private static String text(String json) {
        var fields = new LinkedHashMap<String, Object>();
        Yaml.read(json).properties().forEach(field -> fields.put(field.getKey(), field.getValue()));
        return Yaml.documents(List.of(fields)).replaceFirst("^---\n", "");
    }

    private void flag(String field, Setting setting) {
        var own = FIELDS.get(setting.component() + " " + setting.name());
        var value = setting.value();
        if (own != null) {
            var number = own.matches(".*(Bytes|IPv.)") && value.matches("\\d{1,18}");
            additions.set(
                    own,
                    own.startsWith("tls")
                            ? List.of(value.split(",", -1))
                            : number ? (Object) Long.valueOf(value) : value);
        } else if (setting.name().equals(Encryption.FLAG)) {
            additions.set("features.encryptionProviders.enable", true);
        } else if (setting.name().equals("feature-gates") && !field.equals("etcd")) {
            Stream.of(value.split("[,\n]", -1))
                    .map(gate -> gate.strip().split("=", 2))
                    .filter(gate -> gate.length == 2)
                    .forEach(gate -> additions.set(
                            Additions.path(ROOT + field + ".featureGates", gate[0]), Boolean.valueOf(gate[1])));
        } else if (setting.values().size() == 1) {
            additions.set(Additions.path(ROOT + field + ".flags", setting.name()), value);
        } else {
            setting.values()
                    .forEach(each ->
                            additions.append(ROOT + field + ".extraArgs", new PodSettings.Flag(setting.name(), each)));
        }
    }
}
