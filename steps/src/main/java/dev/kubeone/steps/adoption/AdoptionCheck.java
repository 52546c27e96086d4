package dev.kubeone.steps.adoption;

import dev.kubeone.catalog.os.KubeOneSetup;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.check.Collected;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.settings.KeptSettings;
import dev.kubeone.steps.settings.Setting;
import dev.kubeone.steps.settings.SettingsReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The configuration that KubeOne or kubeadm left on a node. There are no facts for a node that a run created. */
@Uses({"settings/report.sh", "kubelet/record.sh"})
public final class AdoptionCheck extends HostCheck<AdoptionCheck.Facts> {
    public static final AdoptionCheck ADOPTION = new AdoptionCheck();

    /**
     * The components from {@code kubeOne} on are collected only before the adoption.
     *
     * @param inherited the settings of the other tool that no run has generated from the manifest yet
     * @param edited the settings that were added or changed by hand
     * @param ofOtherTool whether kubeadm's configuration in the cluster is still that of the other tool
     * @param fromKubeOne whether the other tool was KubeOne, also after the adoption
     * @param selfSignedKubelet whether the kubelet does not request its serving certificate from the cluster
     * @param sources the package repositories and keys at the paths that KubeOne uses
     * @param files the other files that KubeOne wrote
     * @param kubeOne whether KubeOne installed the host
     * @param otherRuntime the socket of a container runtime other than containerd
     * @param cgroupfs whether the kubelet or containerd uses the cgroupfs driver
     * @param domain the cluster's DNS domain
     */
    public record Facts(
            List<Setting> inherited,
            List<Setting> edited,
            boolean ofOtherTool,
            boolean fromKubeOne,
            boolean selfSignedKubelet,
            List<String> sources,
            List<String> files,
            boolean kubeOne,
            Optional<String> otherRuntime,
            boolean cgroupfs,
            Optional<String> domain,
            Optional<ApiServer> apiServer) {}

    /** @param registry its image without the name and tag */
    public record ApiServer(String address, String port, String registry) {}

    /** The line in /var/lib/kubeone/inherited that stands for kubeadm's configuration in the cluster. */
    static final String KUBEADM_ENTRY = "config kubeadm ClusterConfiguration";

    private AdoptionCheck() {
        super("adoption", "the settings of KubeOne or kubeadm", Facts.class, 30);
        guard(Scope.CONFIGURE, new Adoptable(), new InheritedSettings());
    }

    @Override
    public void interpret(Collected collected) {
        derived(new SettingsReport(collected.all("report.adoption"))).forEach(collected::add);
    }

    private static List<CheckFact> derived(SettingsReport report) {
        var entries = report.text("inherited").lines().toList();
        Predicate<String> inherited = entry -> !report.has("inherited") || entries.contains(entry);
        var facts = new ArrayList<CheckFact>();
        try {
            report.settings("").stream()
                    .filter(setting -> inherited.test(setting.entry()))
                    .forEach(setting -> facts.add(fact("inherited", setting)));
        } catch (IllegalArgumentException e) {
            // The parser's message could quote a secret.
            facts.add(CheckFact.of(
                    "adoption." + CheckFact.UNKNOWN,
                    "the node's settings",
                    "a static pod manifest or the kubelet's configuration is not valid YAML"));
        }
        edited(report).forEach(setting -> facts.add(fact("edited", setting)));
        if (report.has(ComponentFlags.API_SERVER) && inherited.test(KUBEADM_ENTRY)) {
            facts.add(CheckFact.of("adoption.ofOtherTool"));
        }
        if (entries.stream().anyMatch(entry -> entry.startsWith("file ") || entry.startsWith("source "))) {
            facts.add(CheckFact.of("adoption.fromKubeOne"));
        }
        return facts;
    }

    /** Nothing runs with the settings of a file that was edited into invalid YAML. */
    private static List<Setting> edited(SettingsReport report) {
        try {
            var recorded = report.settings("recorded/");
            return report.settings("edited/").stream()
                    .filter(setting -> !recorded.contains(setting))
                    .toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    private static CheckFact fact(String list, Setting setting) {
        return CheckFact.of(
                "adoption." + list,
                setting.component(),
                setting.kind(),
                setting.name(),
                setting.redacted().value());
    }

    public KeptSettings kept(ClusterView view, HostView host) {
        return new KeptSettings(
                view.manifest(), view.files(), host.config(), of(host).kubeOne() || of(host).fromKubeOne());
    }

    @Override
    public Map<String, String> environment(KubeOneCluster manifest, HostConfig host) {
        return Map.of(
                "KUBERNETES_SOURCES", paths(KubeOneSetup::kubernetesSource),
                "CONTAINERD_SOURCES", paths(KubeOneSetup::containerdSource),
                "FAMILY_FILES", paths(KubeOneSetup::files));
    }

    private static String paths(Function<KubeOneSetup, List<String>> which) {
        return OsCatalog.shipped().families().stream()
                .flatMap(family -> which.apply(family.kubeOne()).stream())
                .collect(Collectors.joining(" "));
    }

    /** Returns KubeOne's repository files. If the manifest disables repositories, the user wrote those files. */
    public List<String> sources(KubeOneCluster manifest, HostView host) {
        return manifest.systemPackages().configureRepositories() ? of(host).sources() : List.of();
    }
}
