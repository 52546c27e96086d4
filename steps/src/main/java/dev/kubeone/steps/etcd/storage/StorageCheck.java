package dev.kubeone.steps.etcd.storage;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.scripts.Uses;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The location of etcd's data. All steps use {@code /var/lib/etcd}, which may be a mount point or a symbolic link, so a
 * member that uses another directory would return to stale data.
 */
@Uses({"access/api-server-files.sh", "etcd/storage/directory.sh"})
public final class StorageCheck extends HostCheck<StorageCheck.Facts> {
    public static final StorageCheck STORAGE = new StorageCheck();

    /**
     * @param tooLittleSpace for the copy that an upgrade takes
     * @param leftovers on a host without a member, the directories with copies of etcd's database or with encryption keys
     */
    public record Facts(Optional<Elsewhere> elsewhere, Optional<Space> tooLittleSpace, List<String> leftovers) {}

    /** @param kind data if a link can replace /var/lib/etcd and move if not; wal, hidden or unset */
    public record Elsewhere(String kind, String path) {}

    /** In MiB. */
    public record Space(String needed, String free) {}

    private StorageCheck() {
        super("storage", "etcd's data directory", Facts.class, 30);
        guard(Scope.CONFIGURE, new EtcdVersion());
    }

    public Guard directory() {
        return HostGuard.of(
                "EtcdDataDirectory", (view, host) -> of(host).elsewhere().map(StorageCheck::problem));
    }

    public Guard copySpace() {
        return HostGuard.of(
                "EtcdCopySpace",
                (view, host) -> of(host).tooLittleSpace()
                        .filter(any -> EtcdVersion.changes(view, host))
                        .map(space -> new Problem(
                                "/etc/kubernetes/tmp has " + space.free() + " MiB free, but the upgrade needs "
                                        + space.needed() + " MiB for a copy of etcd's data",
                                "free or add disk space there")));
    }

    @Override
    public void findings(ClusterView view, HostView host, BiConsumer<String, Problem> report) {
        of(host).elsewhere().ifPresent(found -> report.accept("etcd-directory", problem(found)));
    }

    @Override
    public DriftKind drift() {
        return DriftKind.etcd;
    }

    private static Problem problem(Elsewhere found) {
        var path = found.path();
        var stale = "etcd stores its data in " + path + ", but runs would start it on /var/lib/etcd";
        var quoted = "'" + path.replace("'", "'\\''") + "'";
        return switch (found.kind()) {
            case "data" ->
                new Problem(
                        stale,
                        "link the directory, which needs no restart: mv -T /var/lib/etcd /var/lib/etcd.unused; ln -sT "
                                + quoted + " /var/lib/etcd");
            case "move" ->
                new Problem(
                        stale,
                        "move the data to /var/lib/etcd while the member is stopped, on one control plane at a time;"
                                + " the commands are in docs/guides/existing-hosts.md, under \"etcd's data directory\"");
            case "wal" ->
                new Problem(
                        "etcd stores its write-ahead log in " + path
                                + ", but runs would start it without that directory",
                        "stop the member, move the log to /var/lib/etcd/member/wal, and remove --wal-dir from /etc/kubernetes/manifests/etcd.yaml");
            case "hidden" ->
                new Problem(
                        "the running etcd uses " + path + ", which is not the directory that is now at /var/lib/etcd",
                        "do not restart etcd; run kubeone-client backup create, then undo the mount, link or move that replaced /var/lib/etcd");
            default ->
                new Problem(
                        "could not find etcd's data, because " + path + " does not set --data-dir",
                        "add the flag with the directory that the member uses");
        };
    }
}
