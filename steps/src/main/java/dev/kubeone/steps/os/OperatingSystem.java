package dev.kubeone.steps.os;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import dev.kubeone.steps.firewall.FirewallRules;
import dev.kubeone.steps.proxy.HostProxy;
import java.util.List;
import java.util.stream.Stream;

/** The operating system configuration that Kubernetes requires. */
public final class OperatingSystem extends Feature {
    public OperatingSystem() {
        super(
                "operating-system",
                DriftKind.os,
                "swap disabled, kernel modules and settings, journal size limit, proxies, firewall rules for cluster traffic");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(
                new OnHost(HostPhase.PREPARE, new PrepareOs()), new OnHost(HostPhase.PREPARE, new RestartWithProxy()));
    }

    @Override
    public Stream<String> files(KubeOneCluster manifest, OsCatalog catalog) {
        return Stream.of(
                HostFiles.MODULES,
                HostFiles.SYSCTL,
                HostFiles.JOURNALD,
                HostFiles.NETWORK_MANAGER,
                HostFiles.NEEDRESTART,
                HostProxy.PATH,
                HostFiles.LEDGER,
                FirewallRules.PATH);
    }
}
