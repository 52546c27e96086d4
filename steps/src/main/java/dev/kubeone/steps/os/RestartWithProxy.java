package dev.kubeone.steps.os;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.proxy.HostProxy;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Restarts containerd and the kubelet if they run with other proxy settings than those that {@link PrepareOs} writes. */
@Does("restart services with the proxy settings")
@Uses({"os/proxy.sh", "kubelet/restart.sh"})
public final class RestartWithProxy implements HostScript<RestartWithProxy.Inputs> {
    public record Inputs(String proxyId) {}

    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return !new HostProxy(view.manifest(), host).id().equals(HostProxy.NONE)
                || !OsCheck.OS.of(host).services().isEmpty();
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var id = new HostProxy(view.manifest(), host).id();
        var newLogin = ManagedFiles.hasOtherSecret(host, HostProxy.PATH);
        var running = OsCheck.OS.of(host).services().stream()
                .collect(Collectors.toMap(OsCheck.Service::name, OsCheck.Service::proxyId));
        var differences = Stream.of("containerd", "kubelet")
                .filter(host.facts().software().activeUnits()::contains)
                .filter(unit ->
                        newLogin || !running.getOrDefault(unit, HostProxy.NONE).equals(id))
                .map(unit -> Difference.because(unit + " runs with other proxy settings"))
                .toList();
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .inputs(new Inputs(id))
                        .timeoutSeconds(420)
                        .mayInterrupt(host.facts().cluster().kubeletConf())
                        .planned();
    }
}
