package dev.kubeone.steps.disk;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.plan.BareHostGuard;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Fault;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.scripts.Script;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Free space and mount options of the filesystems that a node uses. */
public final class DiskCheck extends HostCheck<DiskCheck.Facts> {
    public static final DiskCheck DISK = new DiskCheck();

    private static final long INSTALL_MB = 3000;
    private static final long UPGRADE_MB = 1000;

    /** Includes the copy of etcd that kubeadm takes. */
    private static final long CONTROL_PLANE_UPGRADE_MB = 2500;

    /**
     * @param full filesystems of a node with too little space to start a container
     * @param belowEviction the image filesystem of a host that is not a node, if the kubelet would report disk pressure
     */
    public record Facts(List<String> readOnly, List<Space> full, List<Space> belowEviction, List<NoExec> noExec) {}

    public record Space(String mount, String free) {}

    /** A directory from which dpkg runs scripts or containerd runs CNI plugins. */
    public record NoExec(String directory, String mount) {}

    private DiskCheck() {
        super("disk", "the filesystems", Facts.class, 30);
        guard(
                Scope.JOIN,
                HostGuard.of(
                        "FreeDisk",
                        (view, host) -> free(host, host.member() ? 0 : INSTALL_MB, "packages and images need", "")),
                new BareHostGuard("DiskPressure", this::pressure),
                new BareHostGuard("ProgramsRun", this::noExec),
                new BareHostGuard("DisksWritable", this::readOnly));
    }

    @Override
    public Script collector() {
        return super.collector().knowing("observe");
    }

    public Guard upgradeSpace() {
        return HostGuard.of(
                "UpgradeDisk",
                (view, host) -> free(
                        host,
                        host.controlPlane() ? CONTROL_PLANE_UPGRADE_MB : UPGRADE_MB,
                        "an upgrade needs",
                        "; to remove unused images, run crictl rmi --prune (package cri-tools)"));
    }

    private static Optional<Problem> free(HostView host, long neededMb, String purpose, String hint) {
        var free = host.facts().machine().freeDiskMb();
        return free >= neededMb || !host.observed()
                ? Optional.empty()
                : Problem.of(
                        "/var, or the containerd or kubelet filesystem below it, has " + free + " MB free, but "
                                + purpose + " " + neededMb + " MB",
                        "free or add disk space" + hint);
    }

    /** The thresholds are percentages, so this can happen with gigabytes free. */
    private Stream<Problem> pressure(ClusterView view, HostView host) {
        return of(host).belowEviction().stream()
                .filter(disk -> view.manifest().kubeletConfig().evictionHard().isEmpty())
                .map(disk -> new Problem(
                        "the image filesystem at " + disk.mount() + " has only " + disk.free()
                                + " free, so the kubelet would reject pods",
                        "free space or inodes on it, or set kubeletConfig.evictionHard"));
    }

    private Stream<Problem> noExec(ClusterView view, HostView host) {
        return of(host).noExec().stream()
                .map(found -> new Problem(
                        found.mount() + " is mounted noexec, but binaries must be executable in " + found.directory(),
                        "run mount -o remount,exec " + found.mount() + " and remove noexec from /etc/fstab"));
    }

    private Stream<Problem> readOnly(ClusterView view, HostView host) {
        return of(host).readOnly().stream().map(DiskCheck::readOnly);
    }

    private static Problem readOnly(String mount) {
        return new Problem(
                mount + " is read-only, so containers cannot start",
                "check the disk for errors (dmesg, findmnt -T " + mount
                        + "), then remount it read-write or reboot the host");
    }

    @Override
    public void findings(ClusterView view, HostView host, BiConsumer<String, Problem> report) {
        faults(host.facts()).forEach(fault -> report.accept(fault.id(), fault.problem()));
    }

    @Override
    public Stream<Fault> faults(HostFacts host) {
        return Stream.concat(
                of(host).full().stream().map(disk -> Fault.of("room/" + disk.mount(), full(disk))),
                of(host).readOnly().stream().map(mount -> Fault.of("read-only" + mount, readOnly(mount))));
    }

    private static Problem full(Space disk) {
        return new Problem(
                disk.mount() + " is full (" + disk.free() + " free), so containers cannot start",
                "free up space; to find the largest directories, run du -xh " + disk.mount() + " | sort -h | tail");
    }
}
