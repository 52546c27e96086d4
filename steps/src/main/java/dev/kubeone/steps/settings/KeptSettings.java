package dev.kubeone.steps.settings;

import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.KubeletField;
import dev.kubeone.model.manifest.LoggingConfig;
import dev.kubeone.model.manifest.PodSettings;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.steps.apiserver.ApiServerFeatures;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.kubeadm.ComponentArguments;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.kubeadm.KubeletSettings;
import dev.kubeone.steps.kubeadm.ListFlags;
import dev.kubeone.steps.render.Yaml;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which settings of a host survive when its files are generated from the manifest. A setting that the manifest
 * states with another value counts as changed, not as lost.
 *
 * @param kubeOne whether KubeOne configured the host. Its defaults do not count as the user's settings.
 */
public record KeptSettings(KubeOneCluster manifest, NamedFiles files, HostConfig host, boolean kubeOne) {
    /** KubeOne's defaults, and the mounts for the files of its features, whose paths change. */
    private static final Pattern OF_KUBEONE = Pattern.compile(
            "flag \\S+ (flex-volume-plugin-dir|node-cidr-mask-size-ipv[46])"
                    + "|env \\S+ (ETCDCTL_\\w+|SSL_CERT_FILE)|config kubelet clusterDNS"
                    + "|mount \\S+ (/var/log/kubernetes|/etc/kubernetes/(audit|admission|authentication|encryption-providers))/?");

    /** Settings that KubeOne makes by default, and that are worth a warning although their loss does not block. */
    public boolean isKubeOnesDefault(Setting setting) {
        return kubeOne && (OF_KUBEONE.matcher(setting.entry()).matches() || KubeOneCipherSuites.areIn(setting));
    }

    /** Returns the settings that would be lost, including KubeOne's defaults. */
    public List<Setting> lost(List<Setting> all) {
        return all.stream().filter(setting -> !keeps(setting, all)).toList();
    }

    private boolean keeps(Setting setting, List<Setting> all) {
        if (setting.component().equals(Setting.KUBELET)) {
            return ofKubelet(setting);
        }
        if (setting.component().equals(Setting.CONTAINERD)) {
            return ofContainerd(setting);
        }
        var stated = ComponentArguments.settings(manifest, setting.component());
        return switch (setting.kind()) {
            case Setting.FLAG -> flag(setting, stated);
            case Setting.ENV ->
                stated.extraEnvs().stream().anyMatch(variable -> variable.name().equals(setting.name()))
                        || (setting.name().matches("(?i)(https?|no)_proxy")
                                && manifest.proxy().configured());
            case Setting.MOUNT ->
                ComponentArguments.volumes(manifest, setting.component()).stream()
                                .anyMatch(volume -> volume.mountPath().equals(setting.name()))
                        || containsEncryption(setting, all);
            case Setting.PATCH ->
                stated.patches().stream()
                        .anyMatch(patch -> patch.patch().contains(setting.name().replaceFirst("^\\w+\\.", "")));
            default -> false;
        };
    }

    private boolean flag(Setting setting, PodSettings stated) {
        var wanted = ComponentFlags.wanted(manifest, setting.component()).get(setting.name());
        if (wanted == null) {
            return ComponentArguments.isCorruptionCheck(setting.name(), setting.value());
        }
        if (setting.name().equals("feature-gates")) {
            return keepsItems(setting.name(), setting.value().replaceAll("=\\w+", ""), wanted.replaceAll("=\\w+", ""));
        }
        // A list that the manifest states replaces the running one, so a plugin can go without a word about it.
        if (setting.name().equals(ListFlags.ENABLED_PLUGINS)) {
            return keepsItems(setting.name(), setting.value(), wanted);
        }
        var ofFeature = setting.component().equals(ComponentFlags.API_SERVER)
                && (ApiServerFeatures.wanted(manifest)
                                .anyMatch(feature -> feature.flags(manifest).containsKey(setting.name()))
                        || (kubeOne && setting.name().equals("admission-control-config-file")));
        var onlyIfSet = setting.name().matches("(tls-)?cipher-suites|quota-backend-bytes|auto-compaction-.*");
        return (stated.sets(setting.name()) || ofFeature || onlyIfSet)
                ? wanted.split(ComponentFlags.THEN, -1).length
                        >= setting.values().size()
                : keepsItems(setting.name(), setting.value(), wanted);
    }

    private static boolean keepsItems(String flag, String running, String wanted) {
        return ListFlags.items(flag, wanted).containsAll(ListFlags.items(flag, running));
    }

    /** An adoption copies the encryption configuration. Another file or socket in the mount has a flag of its own. */
    private static boolean containsEncryption(Setting mount, List<Setting> all) {
        var users = all.stream()
                .filter(other ->
                        other.kind().equals(Setting.FLAG) && other.component().equals(mount.component()))
                .filter(flag -> (flag.value() + "/").startsWith(mount.name().replaceFirst("/?$", "/")))
                .map(Setting::name)
                .toList();
        return users.equals(List.of(Encryption.FLAG));
    }

    private boolean ofKubelet(Setting setting) {
        var wanted = KubeletFileSettings.leaves(KubeletSettings.effective(manifest, host));
        if (setting.kind().equals(Setting.FLAG)) {
            return KubeletField.ofFlag(setting.name())
                    .filter(field -> wanted.containsKey(field.name()))
                    .isPresent();
        }
        var value = wanted.get(setting.name());
        return value != null && (value.toString().equals(setting.value()) || isStated(setting));
    }

    /** Whether a value that a run gives the kubelet comes from the manifest, and is not a default. */
    private boolean isStated(Setting setting) {
        var field = setting.name();
        var extra = Yaml.tree(host.kubelet().orElse(manifest.kubeletConfig()).extraConfig());
        return switch (field) {
            case "containerLogMaxSize" ->
                !manifest.loggingConfig().containerLogMaxSize().equals(LoggingConfig.DEFAULTS.containerLogMaxSize());
            case "containerLogMaxFiles" ->
                !Objects.equals(
                        manifest.loggingConfig().containerLogMaxFiles(), LoggingConfig.DEFAULTS.containerLogMaxFiles());
            case "clusterDNS" ->
                !manifest.clusterNetwork().clusterDNS().isEmpty()
                        || (manifest.features().nodeLocalDNS().deploy() && isUsualDns(setting.value()));
            case "readOnlyPort", "failCgroupV1", "authentication.anonymous.enabled" ->
                KubeletFileSettings.leaves(extra).containsKey(field);
            default -> true;
        };
    }

    /** With the DNS cache, its own address and that of CoreDNS both work. */
    private boolean isUsualDns(String addresses) {
        var coreDns = Cidr.parse(manifest.clusterNetwork().serviceSubnet()).map(services -> services.ipv4At(10));
        return Stream.concat(coreDns.stream(), Stream.of(KubeletSettings.LOCAL_DNS))
                .anyMatch(address -> addresses.equals("[\"" + address + "\"]"));
    }

    /** The content of a secret drop-in is not compared. */
    private boolean ofContainerd(Setting setting) {
        var key = setting.name().substring(setting.name().lastIndexOf('.') + 1);
        if (setting.name().contains(".registry.")
                && !manifest.containerRuntime().containerd().registries().isEmpty()) {
            return true;
        }
        return IntStream.range(0, manifest.files().size()).anyMatch(index -> {
            var file = manifest.files().get(index);
            return file.path().startsWith("/etc/containerd/conf.d/")
                    && file.belongsOn(host, manifest.controlPlane().hosts().contains(host))
                    && (!file.secret().isEmpty()
                            || files.text(NamedFile.customFile(index))
                                    .orElse(file.content())
                                    .contains(key));
        });
    }
}
