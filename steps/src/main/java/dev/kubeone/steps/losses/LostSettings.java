package dev.kubeone.steps.losses;

import static dev.kubeone.steps.adoption.AdoptionCheck.ADOPTION;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.kubeone.model.manifest.OwnedSettings;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Loss;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.steps.runtime.RuntimeCheck;
import dev.kubeone.steps.settings.KubeletFileSettings;
import dev.kubeone.steps.settings.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Blocks a run that would generate files from a manifest that lacks settings of the running cluster. */
public record LostSettings(Extent extent) implements Guard {
    private static final String KEEP =
            "to keep them, run kubeone-client config import -m FILE and use its output as the manifest; ";

    /** The settings of kubeadm's configuration that the hosts' files do not show. */
    private static final Pattern OF_CLUSTER = Pattern.compile(
            "(apiServer\\.certSANs|featureGates\\.\\w+|encryptionAlgorithm|etcd\\.local\\.\\w+SANs|dns\\.\\w+): .*");

    /** What a run generates again. */
    public enum Extent {
        NOTHING,
        /** The files that differ from the manifest. Manual changes are drift. */
        DIFFERING,
        EVERYTHING
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return blocks(view)
                ? losses(view)
                        .map(loss -> blocker("", "the run would remove " + loss, KEEP + Loss.settings.advice()))
                        .toList()
                : List.of();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return blocks(view)
                ? List.of()
                : losses(view)
                        .map(loss -> extent == Extent.NOTHING
                                ? "an apply is blocked because it would remove " + loss + "; " + KEEP
                                        + Loss.settings.advice()
                                : "the run removes " + loss)
                        .toList();
    }

    private boolean blocks(ClusterView view) {
        return extent != Extent.NOTHING && !view.accepts(Loss.settings);
    }

    /** Hosts with the same losses share a sentence. */
    private Stream<String> losses(ClusterView view) {
        var hosts = new LinkedHashMap<List<String>, List<String>>();
        for (var host : view.servingHosts()) {
            lost(view, host)
                    .collect(Collectors.groupingBy(
                            Setting::component,
                            TreeMap::new,
                            Collectors.mapping(Setting::text, Collectors.joining(", "))))
                    .forEach((component, settings) -> hosts.computeIfAbsent(
                                    List.of(component, settings), any -> new ArrayList<>())
                            .add(host.name()));
        }
        var ofHosts = hosts.entrySet().stream()
                .map(loss -> "settings of " + loss.getKey().get(0) + " on " + String.join(", ", loss.getValue())
                        + " that the manifest lacks: " + loss.getKey().get(1));
        return Stream.concat(ofHosts, ofCluster(view).stream());
    }

    private Stream<Setting> lost(ClusterView view, HostView host) {
        var facts = ADOPTION.of(host);
        var kept = ADOPTION.kept(view, host);
        var replacesContainerd = RuntimeCheck.RUNTIME.of(host).customSettings().isEmpty();
        var inherited = kept.lost(facts.inherited()).stream().filter(setting -> !kept.isKubeOnesDefault(setting));
        var edited = extent == Extent.EVERYTHING ? kept.lost(facts.edited()).stream() : Stream.<Setting>of();
        return Stream.concat(inherited, edited)
                .distinct()
                .filter(setting -> replacesContainerd || !setting.component().equals(Setting.CONTAINERD));
    }

    private Optional<String> ofCluster(ClusterView view) {
        var wanted = new KubeadmConfig(view).settings();
        var foreign = view.controlPlanes().stream()
                .filter(HostView::member)
                .allMatch(host -> ADOPTION.of(host).ofOtherTool());
        var lost = view.facts().api().safety().kubeadmSettings().stream()
                .filter(setting -> !wanted.contains(setting))
                .filter(setting -> setting.startsWith("kubelet.")
                        ? extent == Extent.EVERYTHING && isUnknownToKubelets(view, setting)
                        : foreign && OF_CLUSTER.matcher(setting).matches())
                .collect(Collectors.joining(", "));
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of("settings of kubeadm's ConfigMaps that the manifest lacks: " + lost);
    }

    /** A run may have written the fields that the manifest has by name, so those prove no change by hand. */
    private static boolean isUnknownToKubelets(ClusterView view, String setting) {
        var path = setting.substring("kubelet.".length()).split(": ", 2)[0];
        return OwnedSettings.kubelet(path).isEmpty()
                && !KubeletFileSettings.isUsual(path, TextNode.valueOf(setting.replaceFirst("^.*?: ", "")))
                && view.manifest().hosts().stream()
                        .flatMap(host -> KubeletFileSettings.leaves(Yaml.tree(host.kubelet()
                                        .orElse(view.manifest().kubeletConfig())
                                        .extraConfig()))
                                .keySet()
                                .stream())
                        .noneMatch(field -> (path + ".").startsWith(field + "."));
    }
}
