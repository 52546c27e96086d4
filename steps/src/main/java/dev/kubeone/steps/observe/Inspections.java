package dev.kubeone.steps.observe;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.bundle.BundleReader;
import dev.kubeone.steps.dns.DnsCacheGuards;
import dev.kubeone.steps.dns.EgressPolicies;
import dev.kubeone.steps.etcd.data.MemberDataReader;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.index.EarlierCluster;
import dev.kubeone.steps.operation.patch.Maintenance;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.planner.Planner;
import dev.kubeone.steps.recover.Survivors;
import dev.kubeone.steps.restore.RestorePointReader;
import dev.kubeone.steps.rotation.Dependents;
import dev.kubeone.steps.rotation.Route;
import dev.kubeone.steps.step.StepServices;
import dev.kubeone.steps.updates.UpdatesReader;
import java.util.Comparator;

/**
 * Reads the facts that depend on a request's options, immediately before planning. They are not stored in the history.
 */
public final class Inspections {

    private Inspections() {}

    /** Returns the view with the facts that this kind of run needs. */
    public static ClusterView added(RunKind kind, ClusterView view, StepServices services) {
        var installs = kind.appliesManifest()
                || kind.repairsDrift()
                || (kind.needs(RunKind.Facts.BACKUP) && !Planner.isComplete(kind, view));
        var stocked = installs ? new BundleReader(services.hosts()).addedTo(view) : view;
        var addsDnsCache =
                (kind.appliesManifest() || kind.repairsDrift()) && DnsCacheGuards.DnsCacheAllowed.concerns(view);
        return ofKind(kind, addsDnsCache ? withPolicies(stocked, services) : stocked, services);
    }

    private static ClusterView withPolicies(ClusterView view, StepServices services) {
        var controlPlanes = view.controlPlanes().stream()
                .filter(host -> host.facts().cluster().adminConf())
                .sorted(Comparator.comparing(host -> !host.facts().cluster().apiHealthy()))
                .map(HostView::config)
                .toList();
        if (controlPlanes.isEmpty()) {
            return view;
        }
        try (var api = services.apis().connect(controlPlanes)) {
            return view.inspecting(new EgressPolicies(api.objects().networkPolicies()));
        }
    }

    private static ClusterView ofKind(RunKind kind, ClusterView view, StepServices services) {
        // A completed restore must not fail because its backup was deleted in the meantime.
        if (kind.needs(RunKind.Facts.BACKUP) && !Planner.isComplete(kind, view)) {
            return new RestorePointReader(services.hosts(), services.backups())
                    .read(view)
                    .addedTo(view);
        }
        if (kind.needs(RunKind.Facts.ETCD_DATA) && !Planner.isComplete(kind, view)) {
            return view.inspecting(new Survivors(MemberDataReader.readIncludingStopped(view, services.hosts())));
        }
        if (kind.needs(RunKind.Facts.CREDENTIAL_USERS) && !Planner.isComplete(kind, view)) {
            return withDependents(view, services);
        }
        if (kind.appliesManifest() && view.toInitialise().isPresent()) {
            return EarlierCluster.Backups.read(
                            services.backups(), view.manifest().name())
                    .map(view::inspecting)
                    .orElse(view);
        }
        var patch = view.options(RunKind.PatchOptions.class);
        if (kind.needs(RunKind.Facts.UPDATES) || (kind.needs(RunKind.Facts.UPDATES_IF_REQUESTED) && patch.patch())) {
            return view.inspecting(new UpdatesReader(services.hosts())
                    .read(view, Maintenance.toPatch(view).pendingHosts(), patch.securityOnly()));
        }
        return view;
    }

    /** Guards report a host or an API that cannot be read. */
    private static ClusterView withDependents(ClusterView view, StepServices services) {
        var step = Route.of(view).firstCheck();
        if (step.isEmpty()
                || !view.facts().api().reachable()
                || !view.servingHosts().stream().allMatch(HostView::observed)) {
            return view;
        }
        var controlPlanes = view.controlPlanes().stream()
                .filter(HostView::member)
                .map(HostView::config)
                .toList();
        try (var api = services.apis().connect(controlPlanes)) {
            return view.inspecting(Dependents.read(
                    host -> services.hosts().session(HostAddresses.of(host)),
                    controlPlanes,
                    api.credentialUsers(),
                    step.get(),
                    view.servingHosts().stream().map(HostView::nodeName).toList(),
                    view.options(RunKind.RotateOptions.class).restartWorkloads()));
        }
    }
}
