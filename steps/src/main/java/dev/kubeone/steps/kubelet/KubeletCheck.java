package dev.kubeone.steps.kubelet;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.check.Collected;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Fault;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.scripts.Uses;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The kubelet's state and extra configuration, and its static pods. */
@Uses({"kubelet/kubelet-runs.sh", "kubelet/static-pods.sh", "join/earlier-node.sh"})
public final class KubeletCheck extends HostCheck<KubeletCheck.Facts> {
    public static final KubeletCheck KUBELET = new KubeletCheck();

    /**
     * @param failure present if a node's kubelet is stopped or keeps exiting: its last error, or ""
     * @param staleFiles left by a previous kubelet on a host that is not a node
     * @param otherPods static pods outside the control plane, on a host that is not a node
     */
    public record Facts(
            List<Flag> flags,
            Optional<String> failure,
            List<String> staleFiles,
            List<DropIn> dropIns,
            List<String> otherPods,
            List<StoppedPod> stoppedPods,
            List<Duplicate> duplicatePods,
            Optional<Managers> managers) {}

    /** The settings of the CPU and memory managers as JSON, if a file names a policy. */
    public record Managers(String running, String withoutDropIn) {}

    /** From KUBELET_EXTRA_ARGS. */
    public record Flag(String text, String file) {}

    /** A systemd drop-in of the kubelet or containerd, with the names of what it sets. */
    public record DropIn(String path, String settings) {}

    /** A control plane component that has a manifest but no process. */
    public record StoppedPod(String name, String lastError) {}

    /** The kubelet also reads copies of a manifest, and may run the one of an older release. */
    public record Duplicate(String path, String original) {}

    private KubeletCheck() {
        super("kubelet", "the kubelet", Facts.class, 45);
        guard(Scope.CONFIGURE, HostGuard.of("StaticPodsOnce", this::duplicate));
        guard(Scope.INSTALL, new KubeletGuards.KubeletFlags());
    }

    @Override
    public void interpret(Collected collected) {
        var report = collected.all("report.kubelet");
        if (!report.isEmpty()) {
            ResourceManagers.facts(report).forEach(collected::add);
        }
    }

    private Optional<Problem> duplicate(ClusterView view, HostView host) {
        return of(host).duplicatePods().stream()
                .findFirst()
                .map(copy -> new Problem(
                        copy.path() + " describes the same static pod as " + copy.original()
                                + ", and the kubelet reads both",
                        "move it out of that directory"));
    }

    @Override
    public void findings(ClusterView view, HostView host, BiConsumer<String, Problem> report) {
        stoppedPods(host.facts()).forEach(fault -> report.accept(fault.id(), fault.problem()));
    }

    @Override
    public Stream<Fault> faults(HostFacts host) {
        if (!host.cluster().kubeletConf()) {
            return Stream.of();
        }
        // The kubelet exits without containerd, and static pods need both.
        return stoppedUnit(host, "containerd", Optional.empty())
                .or(() -> stoppedUnit(host, "kubelet", of(host).failure()))
                .map(Stream::of)
                .orElseGet(() -> stoppedPods(host));
    }

    /** @param lastError present if the unit is known to fail; one that keeps exiting is active in between */
    private static Optional<Fault> stoppedUnit(HostFacts host, String unit, Optional<String> lastError) {
        var active = host.software().activeUnits().contains(unit);
        if (active && lastError.isEmpty()) {
            return Optional.empty();
        }
        var id = "unit/" + unit;
        if (!active && !host.software().enabledUnits().contains(unit)) {
            var problem = new Problem(unit + " is not running, and its unit is disabled or masked", enable(unit));
            return Optional.of(new Fault(id, Fault.Kind.FATAL, problem));
        }
        return Optional.of(Fault.of(
                id,
                new Problem(
                        notRunning(unit, lastError.orElse("")),
                        "on the host, fix the error in journalctl -u " + unit + " and run systemctl restart " + unit)));
    }

    /** Returns the advice for a unit that does not start at boot. */
    public static String enable(String unit) {
        return "on the host, run systemctl unmask " + unit + " && systemctl enable --now " + unit;
    }

    private Stream<Fault> stoppedPods(HostFacts host) {
        return of(host).stoppedPods().stream().map(pod -> {
            var next = pod.lastError().isEmpty()
                    ? "its log does not end with an error; check journalctl -u kubelet on the host for why it is not started"
                    : "fix the error on the host; check its log under /var/log/pods and journalctl -u kubelet";
            return Fault.of("stopped/" + pod.name(), new Problem(notRunning(pod.name(), pod.lastError()), next));
        });
    }

    private static String notRunning(String name, String lastError) {
        return name + " is not running" + (lastError.isEmpty() ? "" : "; its log ends with: " + lastError);
    }

    @Override
    public Stream<String> takeover(KubeOneCluster manifest, HostView host) {
        var facts = of(host);
        var lines = Stream.<String>builder();
        facts.flags()
                .forEach(flag ->
                        lines.add(flag.file() + " passes " + flag.text() + " to the kubelet; it is left unchanged"));
        facts.staleFiles()
                .forEach(path -> lines.add(path + " was left by a previous node; it is removed before the host joins"));
        facts.otherPods()
                .forEach(path -> lines.add(
                        path + " is a user-managed static pod; the kubelet will run it, and it is kept after a reset"));
        facts.dropIns()
                .forEach(file -> lines.add(file.path() + " sets " + file.settings()
                        + " and remains in effect; remove it if it was left by a previous installation"));
        return lines.build();
    }
}
