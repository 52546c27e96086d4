package dev.kubeone.model.run;

import dev.kubeone.model.plan.RunKind;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Something that a finished run began and did not conclude, according to the states of its steps.
 *
 * @param next the command that resolves it
 */
public record LeftBehind(Kind kind, List<String> hosts, String what, String next) {
    /** Ends a hint that stands for the command that started the run. A client that knows that command shows it instead. */
    public static final String AS_STARTED = " -m FILE   # with the arguments of this run";

    private static final Set<String> REMOVALS = Set.of("ResetHost", "RemoveNode");
    private static final Set<String> UPGRADES = Set.of("KubeadmUpgradeApply", "KubeadmUpgradeNode", "UpgradeKubelet");
    private static final Set<String> MAINTENANCE = Set.of("DrainNode", "InstallUpdates", "RebootHost");
    private static final String UPGRADE = "kubeone-client start-upgrade" + AS_STARTED;

    public enum Kind {
        STOPPED_CONTROL_PLANE,
        MIXED_VERSIONS,
        CORDONED,
        UNFINISHED_REMOVAL,
        REMAINING_HOSTS
    }

    public LeftBehind {
        hosts = List.copyOf(hosts);
    }

    /** Returns the command that checks the hosts, runs their remaining hooks and uncordons their nodes. */
    public static String returnToService(List<String> hosts) {
        return "kubeone-client reboot --if-required --hosts " + String.join(",", hosts) + " -m FILE";
    }

    /** @param steps in the order of the plan */
    static List<LeftBehind> of(RunKind run, List<StepStatus> steps) {
        return Stream.of(
                        stopped(run, steps),
                        mixedVersions(steps),
                        cordoned(steps),
                        removal(run, steps),
                        remaining(run, steps))
                .filter(left -> !left.hosts().isEmpty())
                .toList();
    }

    private static LeftBehind stopped(RunKind run, List<StepStatus> steps) {
        var next = run.needs(RunKind.Facts.BACKUP) ? "kubeone-client restore BACKUP" : "kubeone-client etcd recover";
        return new LeftBehind(
                Kind.STOPPED_CONTROL_PLANE,
                between("StopControlPlane", "StartControlPlane", steps),
                "the control plane was stopped and has not started again",
                next + AS_STARTED);
    }

    private static LeftBehind mixedVersions(List<StepStatus> steps) {
        var begun = steps.stream().anyMatch(step -> UPGRADES.contains(step.name()) && step.startedAtMs() > 0);
        return new LeftBehind(
                Kind.MIXED_VERSIONS,
                begun ? unfinished(UPGRADES, steps) : List.of(),
                "the upgrade has not finished, so the cluster may have mixed versions",
                UPGRADE);
    }

    private static LeftBehind cordoned(List<StepStatus> steps) {
        var hosts = between("DrainNode", "UncordonNode", steps);
        // A drain that has not finished may not have cordoned its node yet, or may have given it up. An operator
        // may have uncordoned a node before skipping that step.
        var certain = Collections.disjoint(hosts, unfinished(Set.of("DrainNode"), steps))
                && steps.stream()
                        .noneMatch(step -> step.name().equals("UncordonNode") && step.state() == StepState.SKIPPED);
        return new LeftBehind(
                Kind.CORDONED,
                hosts,
                certain ? "the node is still cordoned" : "the node may still be cordoned",
                toUncordon(hosts, steps));
    }

    private static String toUncordon(List<String> hosts, List<StepStatus> steps) {
        if (steps.stream().anyMatch(step -> UPGRADES.contains(step.name()))) {
            return UPGRADE;
        }
        return Collections.disjoint(hosts, unfinished(Set.of("InstallUpdates"), steps))
                ? returnToService(hosts)
                : "kubeone-client patch" + AS_STARTED;
    }

    private static LeftBehind removal(RunKind run, List<StepStatus> steps) {
        var hosts = unfinished(REMOVALS, steps);
        var begun = steps.stream()
                .filter(step -> step.startedAtMs() > 0)
                .anyMatch(step -> run.removesCluster()
                        || REMOVALS.contains(step.name())
                        || (step.name().matches("CordonNode|DrainNode") && hosts.contains(step.host())));
        return new LeftBehind(
                Kind.UNFINISHED_REMOVAL,
                begun ? hosts : List.of(),
                "the removal has not finished, so the node may be cordoned or partly reset",
                (run.removesCluster() ? "kubeone-client start-reset" : "kubeone-client apply") + AS_STARTED);
    }

    private static LeftBehind remaining(RunKind run, List<StepStatus> steps) {
        var begun = steps.stream()
                .filter(step -> MAINTENANCE.contains(step.name()) && step.startedAtMs() > 0)
                .map(StepStatus::host)
                .toList();
        var hosts = unfinished(MAINTENANCE, steps).stream()
                .filter(host -> !begun.contains(host))
                .toList();
        var patches = steps.stream().anyMatch(step -> step.name().equals("InstallUpdates"));
        return new LeftBehind(
                Kind.REMAINING_HOSTS,
                run.maintainsHosts() && !begun.isEmpty() ? hosts : List.of(),
                "the host has not been " + (patches ? "patched" : "rebooted"),
                patches
                        ? "kubeone-client patch" + AS_STARTED
                        : "kubeone-client reboot --hosts " + String.join(",", hosts) + " -m FILE");
    }

    /** Returns the hosts on which the first step has started, and the next planned second step has not succeeded. */
    private static List<String> between(String first, String second, List<StepStatus> steps) {
        var begun = new HashSet<String>();
        var left = new LinkedHashSet<String>();
        for (var step : steps) {
            if (step.name().equals(first) && step.startedAtMs() > 0) {
                begun.add(step.host());
            } else if (step.name().equals(second) && step.state() == StepState.DONE) {
                begun.remove(step.host());
                left.remove(step.host());
            } else if (step.name().equals(second) && begun.contains(step.host())) {
                left.add(step.host());
            }
        }
        return List.copyOf(left);
    }

    private static List<String> unfinished(Set<String> names, List<StepStatus> steps) {
        return steps.stream()
                .filter(step -> names.contains(step.name()) && step.state() != StepState.DONE)
                .map(StepStatus::host)
                .distinct()
                .toList();
    }
}
