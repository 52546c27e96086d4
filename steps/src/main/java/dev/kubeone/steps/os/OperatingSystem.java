package dev.kubeone.steps.os;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.firewall.FirewallRules;
import dev.kubeone.steps.proxy.HostProxy;

/** The operating system configuration that Kubernetes requires. */
public final class OperatingSystem extends Feature {
    public OperatingSystem() {
        super(
                "operating-system",
                DriftKind.os,
                "swap disabled, kernel modules and settings, journal size limit, proxies, firewall rules for cluster traffic");
        add(HostPhase.PREPARE, new PrepareOs(), new RestartWithProxy());
        observe(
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
