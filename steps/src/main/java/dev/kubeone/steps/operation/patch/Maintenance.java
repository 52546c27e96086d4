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
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.sequence.LeavingHosts;
import dev.kubeone.steps.step.Step;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a request to patch or to reboot does on each host. A host records the request when it is done, so that updates
 * that are published during the run do not count as remaining work.
 *
 * @param kind whose marker the hosts get
 * @param request identifies the request; "" if the run neither patches nor reboots
 * @param always whether hosts are rebooted even if they do not need that
 */
public record Maintenance(ClusterView view, RunKind kind, String request, boolean always) {
    private static final FetchUpdates FETCH = new FetchUpdates();
    private static final InstallUpdates INSTALL = new InstallUpdates();
    private static final RebootHost REBOOT = new RebootHost();
    private static final CheckBoot BOOT = new CheckBoot();
    private static final CheckControlPlane GATE = new CheckControlPlane();
    private static final CheckPodNetwork NETWORK = new CheckPodNetwork();
    private static final DrainNode DRAIN = new DrainNode();
    private static final UncordonNode UNCORDON = new UncordonNode();

    public static Maintenance toPatch(ClusterView view) {
        var at = view.options(RunKind.PatchOptions.class).requestedAtMs();
        return new Maintenance(view, RunKind.PATCH, "patch-" + at, false);
    }

    /** For an upgrade. */
    public static Maintenance toPatchIfRequested(ClusterView view) {
        return view.options(RunKind.PatchOptions.class).patch()
                ? toPatch(view)
                : new Maintenance(view, RunKind.PATCH, "", false);
    }

    public static Maintenance toReboot(ClusterView view) {
        var options = view.options(RunKind.RebootOptions.class);
        return new Maintenance(view, RunKind.REBOOT, "reboot-" + options.requestedAtMs(), !options.ifRequired());
    }

    public static Stream<Step<?>> steps() {
        return Stream.of(FETCH, INSTALL, REBOOT, BOOT, GATE, NETWORK, DRAIN, UNCORDON);
    }

    /** Returns the selected hosts that have not recorded this request. */
    public List<HostView> open() {
        return view.hosts().stream().filter(this::isOpen).toList();
    }

    private boolean isOpen(HostView host) {
        return !request.isEmpty()
                && SelectedHosts.includes(view, host)
                && !Completion.byMarker(request).isOn(kind, host);
    }

    /** Whether the host is taken out of service. */
    public boolean disturbs(HostView host) {
        return isOpen(host)
                && (always
                        || INSTALL.needed(view, host).isPresent()
                        || !reasons(host).isEmpty());
    }

    /** Whether the host has steps. One that an earlier run left cordoned is checked and uncordoned. */
    public boolean concerns(HostView host) {
        return disturbs(host) || (isOpen(host) && UncordonNode.cordonedByUs(host));
    }

    private static List<String> reasons(HostView host) {
        return UpdatesCheck.UPDATES.of(host).rebootRequired();
    }

    public void download(OutlineBuilder outline) {
        var stage = outline.stage("Download updates");
        open().forEach(host ->
                stage.lane(host.name()).planned(FETCH.needed(view, host)).end());
        stage.end();
    }

    /** Adds the steps from the drain to the uncordon. Those that the lane already has are not repeated. */
    public OutlineBuilder.LaneBuilder addTo(OutlineBuilder.LaneBuilder lane, HostView host) {
        if (!concerns(host)) {
            return lane;
        }
        var drains = view.facts().api().nodes().size() > 1;
        if (disturbs(host)) {
            if (drains) {
                lane.planned(DRAIN.planned(view, host, "its host may be unavailable"));
            }
            lane.planned(INSTALL.needed(view, host))
                    .planned(REBOOT.planned(view, host, request, !always, why(host)))
                    .planned(BOOT.planned(host, request));
        }
        if (host.controlPlane()) {
            lane.planned(GATE.planned(view, host, LeavingHosts.members(view), "reboot"));
        }
        lane.planned(NETWORK.afterMaintenance(view, host));
        if (drains) {
            lane.planned(UNCORDON.planned(
                    host, disturbs(host) ? "the node was drained" : "an earlier run left it cordoned"));
        }
        return lane.planned(Completion.byMarker(request).recordOn(kind, view, host));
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

    /** Concludes a plan: if it has steps, the hosts without any record the request too. */
    public void recordOthers(OutlineBuilder outline) {
        var stage = outline.stage("Record completion");
        for (var host : open().stream().filter(each -> !concerns(each)).toList()) {
            outline.kept(host.name(), "operating system");
            if (!outline.nothingYet()) {
                stage.lane(host.name())
                        .planned(Completion.byMarker(request).recordOn(kind, view, host))
                        .end();
            }
        }
        stage.end();
    }

    /** Names what else updates or reboots the selected hosts, and the updates that they do not get. */
    public List<String> notes() {
        var hostsBy = new TreeMap<String, Set<String>>();
        open().forEach(host -> UpdatesCheck.UPDATES
                .of(host)
                .rebootedBy()
                .forEach(program ->
                        hostsBy.computeIfAbsent(program, any -> new TreeSet<>()).add(host.name())));
        var notes = new ArrayList<String>();
        hostsBy.forEach((program, hosts) -> notes.add(
                program + " also reboots " + named(hosts) + " without checking etcd or this run; turn that off first"));
        if (!open().isEmpty() && view.facts().api().components().contains("unattended-upgrades")) {
            notes.add("the unattended-upgrades addon also installs updates, without a drain");
        }
        var omitted = new TreeMap<String, Set<String>>();
        open().forEach(host -> HostUpdates.of(view)
                .omissions(view, host)
                .forEach(why ->
                        omitted.computeIfAbsent(why, any -> new TreeSet<>()).add(host.name())));
        omitted.forEach((why, hosts) -> notes.add("on " + named(hosts) + ", " + why));
        return notes;
    }

    private static String named(Set<String> hosts) {
        return Count.of(hosts.size(), "host") + " (" + hosts.stream().limit(5).collect(Collectors.joining(", "))
                + (hosts.size() > 5 ? ", …" : "") + ")";
    }
}
