package dev.kubeone.steps.operation.patch;

import dev.kubeone.model.plan.Count;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.drain.DrainNode;
import dev.kubeone.steps.drain.UncordonNode;
import dev.kubeone.steps.network.CheckPodNetwork;
import dev.kubeone.steps.nodes.SelectedHosts;
import dev.kubeone.steps.operation.Completion;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.sequence.LeavingHosts;
import dev.kubeone.steps.updates.CheckBoot;
import dev.kubeone.steps.updates.FetchUpdates;
import dev.kubeone.steps.updates.HostUpdates;
import dev.kubeone.steps.updates.InstallUpdates;
import dev.kubeone.steps.updates.RebootHost;
import dev.kubeone.steps.updates.UpdatesCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a request to patch or to reboot does on each host. A host records the request when it is done, so that updates
 * that are published during the run do not count as remaining work.
 *
 * @param kind whose marker the hosts get
 * @param request identifies the request
 * @param always whether hosts are rebooted even if they do not need that
 * @param pending whether a host is selected and has not recorded the request
 */
public record Maintenance(ClusterView view, RunKind kind, String request, boolean always, Predicate<HostView> pending) {
    private static final FetchUpdates FETCH = new FetchUpdates();
    private static final InstallUpdates INSTALL = new InstallUpdates();
    private static final RebootHost REBOOT = new RebootHost();
    private static final CheckBoot BOOT = new CheckBoot();
    private static final CheckControlPlane GATE = new CheckControlPlane();
    private static final CheckPodNetwork NETWORK = new CheckPodNetwork();
    private static final DrainNode DRAIN = new DrainNode();
    private static final UncordonNode UNCORDON = new UncordonNode();

    public static Maintenance toPatch(ClusterView view) {
        return toPatch(view, true);
    }

    /** For an upgrade, which patches no host unless that is requested. */
    public static Maintenance toPatchIfRequested(ClusterView view) {
        return toPatch(view, view.options(RunKind.PatchOptions.class).patch());
    }

    private static Maintenance toPatch(ClusterView view, boolean requested) {
        return of(
                view,
                requested,
                RunKind.PATCH,
                view.options(RunKind.PatchOptions.class).requestedAtMs(),
                false);
    }

    public static Maintenance toReboot(ClusterView view) {
        var options = view.options(RunKind.RebootOptions.class);
        return of(view, true, RunKind.REBOOT, options.requestedAtMs(), !options.ifRequired());
    }

    private static Maintenance of(
            ClusterView view, boolean requested, RunKind kind, long requestedAtMs, boolean always) {
        var request = kind.verb() + "-" + requestedAtMs;
        Predicate<HostView> pending = host -> requested
                && SelectedHosts.includes(view, host)
                && !Completion.byMarker(request).isOn(kind, host);
        return new Maintenance(view, kind, request, always, pending);
    }

    public List<HostView> pendingHosts() {
        return view.hosts().stream().filter(pending).toList();
    }

    /** Whether the host is drained, and may be rebooted. */
    public boolean takesOutOfService(HostView host) {
        return pending.test(host)
                && (always
                        || INSTALL.needed(view, host).isPresent()
                        || !reasons(host).isEmpty());
    }

    /** A host that an earlier run left cordoned is not taken out of service again, but is checked and uncordoned. */
    public boolean hasSteps(HostView host) {
        return takesOutOfService(host) || (pending.test(host) && UncordonNode.cordonedByUs(host));
    }

    private static List<String> reasons(HostView host) {
        return UpdatesCheck.UPDATES.of(host).rebootRequired();
    }

    public static Phase downloadUpdates(Function<ClusterView, Maintenance> maintenance) {
        return Phase.of((view, outline) -> outline.stage("Download updates")
                .eachHost(maintenance.apply(view).pendingHosts(), host -> FETCH.needed(view, host)));
    }

    /** Adds the steps from the drain to the uncordon. */
    public OutlineBuilder.LaneBuilder addTo(OutlineBuilder.LaneBuilder lane, HostView host) {
        if (!hasSteps(host)) {
            return lane;
        }
        var drains = view.facts().api().nodes().size() > 1;
        if (takesOutOfService(host)) {
            if (drains) {
                lane.add(DRAIN.planned(view, host, "its host may be unavailable"));
            }
            lane.add(INSTALL.needed(view, host))
                    .add(REBOOT.planned(view, host, request, !always, why(host)))
                    .add(BOOT.planned(host, request));
        }
        if (host.controlPlane()) {
            lane.add(GATE.planned(view, host, LeavingHosts.members(view), "reboot"));
        }
        lane.add(NETWORK.afterMaintenance(view, host));
        if (drains) {
            lane.add(UNCORDON.planned(
                    host, takesOutOfService(host) ? "the node was drained" : "an earlier run left it cordoned"));
        }
        return lane.add(recordOn(host));
    }

    private Optional<PlannedStep> recordOn(HostView host) {
        return Completion.byMarker(request).recordOn(kind, view, host);
    }

    private String why(HostView host) {
        if (always) {
            return "requested";
        }
        return reasons(host).isEmpty() ? "only if the updates require it" : String.join(", ", reasons(host));
    }

    /** A member may have failed while the run waited for a window or an approval. */
    Optional<PlannedStep> gateBefore(HostView host) {
        return GATE.planned(view, host, LeavingHosts.members(view), "before");
    }

    /** If the plan has steps, the hosts without any record the request too. */
    public static Phase recordOtherHosts(Function<ClusterView, Maintenance> maintenance) {
        return Phase.of((view, outline) -> {
                    var work = maintenance.apply(outline.observed());
                    var others = work.pendingHosts().stream()
                            .filter(host -> !work.hasSteps(host))
                            .toList();
                    others.forEach(host -> outline.kept(host.name(), "operating system"));
                    outline.stage("Record completion").eachHost(outline.isEmpty() ? List.of() : others, work::recordOn);
                })
                .sharingSteps();
    }

    /** Names what else updates or reboots the selected hosts, and the updates that they do not get. */
    public List<String> notes() {
        var hostsBy = new TreeMap<String, Set<String>>();
        pendingHosts()
                .forEach(host -> UpdatesCheck.UPDATES
                        .of(host)
                        .rebootedBy()
                        .forEach(program -> hostsBy.computeIfAbsent(program, any -> new TreeSet<>())
                                .add(host.name())));
        var notes = new ArrayList<String>();
        hostsBy.forEach((program, hosts) -> notes.add(
                program + " also reboots " + named(hosts) + " without checking etcd or this run; turn that off first"));
        if (!pendingHosts().isEmpty() && view.facts().api().components().contains("unattended-upgrades")) {
            notes.add("the unattended-upgrades addon also installs updates, without a drain");
        }
        var omitted = new TreeMap<String, Set<String>>();
        pendingHosts()
                .forEach(host -> HostUpdates.of(view)
                        .omissions(view, host)
                        .forEach(why -> omitted.computeIfAbsent(why, any -> new TreeSet<>())
                                .add(host.name())));
        omitted.forEach((why, hosts) -> notes.add("on " + named(hosts) + ", " + why));
        return notes;
    }

    private static String named(Set<String> hosts) {
        return Count.of(hosts.size(), "host") + " (" + hosts.stream().limit(5).collect(Collectors.joining(", "))
                + (hosts.size() > 5 ? ", …" : "") + ")";
    }
}
