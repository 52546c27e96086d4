package dev.kubeone.steps.operation;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.ManagedFiles;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Defines when an operation is complete.
 *
 * @param marker "" for {@link #CONVERGED}
 */
public record Completion(String marker) {
    /** Complete when the phases have no steps left. */
    public static final Completion CONVERGED = new Completion("");

    /**
     * Complete when a final stage has recorded the marker on a control plane host. Use this for actions that leave no
     * observable difference.
     *
     * @param marker identifies the request, without secrets. A request with the same marker as the previous one does
     *     nothing.
     */
    public static Completion byMarker(String marker) {
        if (marker.isEmpty()) {
            throw new IllegalArgumentException("a completion marker must not be empty");
        }
        return new Completion(marker);
    }

    /** The marker files of all kinds of run, one per line. */
    public static String paths() {
        return Arrays.stream(RunKind.values()).map(Completion::path).collect(Collectors.joining("\n"));
    }

    private static String path(RunKind kind) {
        return "/var/lib/kubeone/completed/" + kind.verb();
    }

    /** Whether a host has the marker. An operation that works on each host separately can record that on each. */
    public boolean isOn(RunKind kind, HostView host) {
        return ManagedFiles.differing(host, path(kind), marker).isEmpty();
    }

    /** Plans the step that writes the marker on a host. */
    public Optional<PlannedStep> recordOn(RunKind kind, ClusterView view, HostView host) {
        return new RecordCompletion(path(kind), marker).needed(view, host);
    }

    /** One control plane is enough: all other steps precede the first marker. */
    public boolean isRecorded(RunKind kind, ClusterView view) {
        return !marker.isEmpty() && view.controlPlanes().stream().anyMatch(host -> isOn(kind, host));
    }

    /** Returns the stages, followed by the one that records the marker. */
    public List<Stage> stages(RunKind kind, ClusterView view, List<Stage> stages) {
        if (marker.isEmpty()) {
            return stages;
        }
        var hosts = view.controlPlanes().stream()
                .filter(host -> host.facts().reachable())
                .toList();
        var record = Phase.of((same, outline) ->
                outline.stage("Record completion").eachHost(hosts, host -> recordOn(kind, view, host)));
        return Stream.concat(stages.stream(), record.outline(view).stages().stream())
                .toList();
    }
}
