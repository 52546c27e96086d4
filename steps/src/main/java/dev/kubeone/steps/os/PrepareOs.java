package dev.kubeone.steps.os;

import static dev.kubeone.steps.firewall.FirewallCheck.FIREWALL;
import static dev.kubeone.steps.network.NetworkCheck.NETWORK;
import static dev.kubeone.steps.packages.PackagesCheck.PACKAGES;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.firewall.FirewallRules;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.proxy.HostProxy;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Configures swap, kernel modules, kernel settings, the journal size limit and proxies. */
@Does("prepare the operating system")
@Uses({"network/pod-range.sh", "os/swap.sh", "firewall/firewall.sh", "scripts/aside.sh"})
public final class PrepareOs implements HostScript<PrepareOs.Inputs> {
    /**
     * @param firewall, selinux from the manifest's host policy
     * @param firewallRules see {@link FirewallRules}
     * @param podNetworks pre-existing CNI configuration files
     * @param hiding pre-existing files that shadow files from packages
     * @param proxyUsername a secret reference, like the password
     */
    public record Inputs(
            String family,
            String cluster,
            String modulesConf,
            String sysctlConf,
            String journaldConf,
            String proxyEnv,
            Optional<String> packageProxyConf,
            Optional<String> firewall,
            Optional<String> firewallRules,
            Optional<String> selinux,
            Optional<List<String>> podNetworks,
            Optional<List<String>> hiding,
            Optional<String> networkManagerConf,
            Optional<String> needrestartConf,
            Optional<String> proxyUsername,
            Optional<String> proxyPassword)
            implements OfFamily {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var manifest = view.manifest();
        var proxy = new HostProxy(manifest, host);
        var differences = differences(view, host, proxy.environmentFile());
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .inputs(new Inputs(
                                host.family().name(),
                                manifest.name(),
                                HostFiles.modules(),
                                HostFiles.sysctl(manifest, host),
                                HostFiles.journald(view.manifest()),
                                proxy.environmentFile(),
                                proxy.packageConfiguration(),
                                Optional.of(manifest.hostPolicy().firewall().name()),
                                Optional.of(FirewallRules.of(view, host)),
                                Optional.of(manifest.hostPolicy().selinux().name()),
                                Optional.of(NETWORK.movedAside(host)),
                                Optional.of(PACKAGES.movedAside(manifest, host)),
                                Optional.of(HostFiles.networkManager(host)),
                                Optional.of(HostFiles.needrestart(host)).filter(text -> !text.isEmpty()),
                                Optional.of(manifest.proxy().username()).filter(text -> !text.isEmpty()),
                                Optional.of(manifest.proxy().password()).filter(text -> !text.isEmpty())))
                        // Allows time for the host's first boot to finish.
                        .timeoutSeconds(900)
                        .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(
                script(inputs.family()),
                inputs,
                () -> HostProxy.login(
                        inputs.proxyUsername().orElse(""),
                        inputs.proxyPassword().orElse(""),
                        context.secrets()));
    }

    /** For a host that does not belong to a cluster, returns a single reason instead of listing every difference. */
    private static List<Difference> differences(ClusterView view, HostView host, String proxy) {
        var manifest = view.manifest();
        if (host.facts().cluster().owner().isEmpty() && !host.member()) {
            return List.of(Difference.because("the host does not belong to a cluster yet"));
        }
        var files = Stream.of(
                        ManagedFiles.differing(host, HostFiles.MODULES, HostFiles.modules()),
                        ManagedFiles.differing(host, HostFiles.SYSCTL, HostFiles.sysctl(manifest, host)),
                        ManagedFiles.differing(host, HostFiles.JOURNALD, HostFiles.journald(manifest)),
                        ManagedFiles.differing(host, HostFiles.NETWORK_MANAGER, HostFiles.networkManager(host)),
                        ManagedFiles.differing(host, HostFiles.NEEDRESTART, HostFiles.needrestart(host)),
                        ManagedFiles.differing(host, HostProxy.PATH, proxy))
                .flatMap(Optional::stream);
        return Stream.of(machine(host), files, firewall(view, host))
                .flatMap(found -> found)
                .toList();
    }

    private static Stream<Difference> firewall(ClusterView view, HostView host) {
        var active = FIREWALL.of(host).active().stream();
        return switch (view.manifest().hostPolicy().firewall()) {
            case keep -> Stream.of();
            case disable -> active.map(found -> Difference.of(found, "active", "off"));
            case open ->
                active.filter(found -> ManagedFiles.differing(host, FirewallRules.PATH, FirewallRules.of(view, host))
                                .isPresent())
                        .map(found -> Difference.because(
                                found + " does not allow traffic from all of the cluster's hosts and pods"));
        };
    }

    private static Stream<Difference> machine(HostView host) {
        var machine = host.facts().machine();
        var swap = machine.swap() ? Stream.of(Difference.of("swap", "on", "off")) : Stream.<Difference>of();
        var modules = HostFiles.WANTED_MODULES.stream()
                .filter(module -> !machine.modules().contains(module))
                .map(module -> Difference.because("kernel module " + module + " is not loaded"));
        return Stream.of(swap, modules, settings(host)).flatMap(found -> found);
    }

    private static Stream<Difference> settings(HostView host) {
        var machine = host.facts().machine();
        return new TreeMap<>(HostFiles.settings(host))
                .entrySet().stream()
                        .map(setting -> Difference.of(
                                setting.getKey(),
                                machine.sysctl().getOrDefault(setting.getKey(), "unset"),
                                setting.getValue()))
                        .filter(setting -> !setting.is().equals(setting.should()));
    }
}
