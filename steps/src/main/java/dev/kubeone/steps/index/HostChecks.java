package dev.kubeone.steps.index;

import dev.kubeone.steps.check.HostCheck;
import java.util.List;

/** The index of host checks. Guards, findings and warnings appear in this order. */
public final class HostChecks {
    public static final List<HostCheck<?>> ALL = List.of(
            dev.kubeone.steps.os.OsCheck.OS,
            dev.kubeone.steps.disk.DiskCheck.DISK,
            dev.kubeone.steps.packages.PackagesCheck.PACKAGES,
            dev.kubeone.steps.runtime.RuntimeCheck.RUNTIME,
            dev.kubeone.steps.kubelet.KubeletCheck.KUBELET,
            dev.kubeone.steps.pki.PkiCheck.PKI,
            dev.kubeone.steps.etcd.EtcdCheck.ETCD,
            dev.kubeone.steps.etcd.storage.StorageCheck.STORAGE,
            dev.kubeone.steps.firewall.FirewallCheck.FIREWALL,
            dev.kubeone.steps.endpoint.EndpointCheck.ENDPOINT,
            dev.kubeone.steps.balancer.BalancerCheck.BALANCER,
            dev.kubeone.steps.watchdog.WatchdogCheck.WATCHDOG,
            dev.kubeone.steps.upkeep.UpkeepCheck.UPKEEP,
            dev.kubeone.steps.network.NetworkCheck.NETWORK,
            dev.kubeone.steps.services.ServicesCheck.SERVICES,
            dev.kubeone.steps.dns.DnsCheck.DNS,
            dev.kubeone.steps.files.CustomFilesCheck.FILES,
            dev.kubeone.steps.hardening.HardeningCheck.HARDENING,
            dev.kubeone.steps.adoption.AdoptionCheck.ADOPTION,
            dev.kubeone.steps.updates.UpdatesCheck.UPDATES,
            dev.kubeone.steps.record.RecordCheck.RECORD);

    private HostChecks() {}
}
