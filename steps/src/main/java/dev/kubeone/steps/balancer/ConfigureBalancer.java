package dev.kubeone.steps.balancer;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import java.util.Optional;
import java.util.stream.Stream;

/** Installs, updates or removes the built-in endpoint on a host. A change of the control planes keeps open connections. */
@Does("configure keepalived and haproxy")
@Uses("balancer/built-in.sh")
public final class ConfigureBalancer implements HostScript<ConfigureBalancer.Inputs> {

    /** All but the family are "" to remove the endpoint. */
    public record Inputs(
            String family,
            String virtualAddress,
            String virtualPort,
            String haproxyConfig,
            String keepalivedConfig,
            String haproxyService,
            String keepalivedService)
            implements OfFamily {}

    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return host.controlPlane() && view.manifest().apiEndpoint().builtIn();
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var inputs = inputs(view, host);
        var facts = BalancerCheck.BALANCER.of(host);
        var files = Stream.of(
                        ManagedFiles.differing(host, BalancerFiles.HAPROXY, inputs.haproxyConfig()),
                        ManagedFiles.differing(host, BalancerFiles.KEEPALIVED, inputs.keepalivedConfig()),
                        ManagedFiles.differing(host, BalancerFiles.HAPROXY_UNIT, inputs.haproxyService()),
                        ManagedFiles.differing(host, BalancerFiles.KEEPALIVED_UNIT, inputs.keepalivedService()))
                .flatMap(Optional::stream);
        var state = Stream.concat(
                        facts.stoppedUnits().stream().map(unit -> unit + " is not running, or not enabled"),
                        facts.newInterface().stream().map(name -> "the virtual IP belongs on interface " + name))
                .map(Difference::because);
        var selinux = facts.confined()
                ? Stream.of(Difference.of("SELinux boolean haproxy_connect_any", "off", "on"))
                : Stream.<Difference>of();
        var differences =
                Stream.of(selinux, files, state).flatMap(found -> found).toList();
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .title(wanted(view, host) ? title() : "remove the built-in API endpoint")
                        .inputs(inputs)
                        .planned();
    }

    /** Plans the step for a host whose file lists other control planes by then, whatever was observed. */
    public Optional<PlannedStep> planned(ClusterView view, HostView host, String reason) {
        return wanted(view, host)
                ? Need.of(this, host, reason)
                        .after("again")
                        .inputs(inputs(view, host))
                        .planned()
                : Optional.empty();
    }

    private Inputs inputs(ClusterView view, HostView host) {
        var files = new BalancerFiles(view.withLeavingHosts());
        var endpoint = view.manifest().apiEndpoint();
        return wanted(view, host)
                ? new Inputs(
                        host.family().name(),
                        endpoint.virtualIP(),
                        Integer.toString(endpoint.port()),
                        files.haproxy(),
                        files.keepalived(host.config()),
                        files.haproxyUnit(),
                        files.keepalivedUnit())
                : new Inputs(host.family().name(), "", "", "", "", "", "");
    }
}
