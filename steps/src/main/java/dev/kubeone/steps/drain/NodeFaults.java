package dev.kubeone.steps.drain;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.disk.DiskCheck;
import dev.kubeone.steps.dns.DnsCheck;
import dev.kubeone.steps.kubelet.KubeletCheck;
import dev.kubeone.steps.network.NetworkCheck;
import dev.kubeone.steps.os.OsCheck;
import dev.kubeone.steps.plan.Fault;
import java.util.List;
import java.util.stream.Stream;

/** Decides from the facts of a host alone whether it can run pods. */
public final class NodeFaults {
    /** The checks that override {@link HostCheck#faults}, causes before their effects. */
    public static final List<HostCheck<?>> CHECKS =
            List.of(OsCheck.OS, DiskCheck.DISK, KubeletCheck.KUBELET, NetworkCheck.NETWORK, DnsCheck.DNS);

    private NodeFaults() {}

    public static List<Fault> of(HostFacts host) {
        if (!host.reachable()) {
            return List.of(Fault.unknown("the host", host.whySilent()));
        }
        return CHECKS.stream()
                .flatMap(check -> Stream.concat(check.faults(host), unknown(check, host)))
                .toList();
    }

    private static Stream<Fault> unknown(HostCheck<?> check, HostFacts host) {
        return host.checks().stream()
                .filter(fact -> fact.key().startsWith(check.name() + "."))
                .filter(fact -> fact.is(CheckFact.UNKNOWN) || fact.is(CheckFact.INCOMPLETE))
                .map(fact -> Fault.unknown(fact.value(0), fact.value(1)));
    }
}
