package dev.kubeone.steps.etcd;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.scripts.Script;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The host's etcd member, queried directly. */
public final class EtcdCheck extends HostCheck<EtcdCheck.Facts> {
    public static final EtcdCheck ETCD = new EtcdCheck();

    /**
     * @param alarm NOSPACE or CORRUPT
     * @param unstartedMembers peer URLs of members that were added and never started
     * @param otherFiles files in etcd's data directory that are not etcd's
     */
    public record Facts(Optional<String> alarm, List<String> unstartedMembers, List<String> otherFiles) {}

    private EtcdCheck() {
        super("etcd", "etcd", Facts.class, 30);
        guard(Scope.INSTALL, new LostMembers(), new OddControlPlanes());
        guard(Scope.JOIN, otherFiles(false));
    }

    @Override
    public Script collector() {
        return super.collector().with("check/curl.sh", "etcd/etcd.sh");
    }

    /** With an alarm etcd is read-only, and so is the API. */
    public Guard alarm() {
        return HostGuard.of(
                "EtcdAlarm",
                (view, host) -> of(host).alarm()
                        .map(alarm -> new Problem(
                                "etcd has raised the alarm " + alarm + " and is read-only",
                                disarm(host.nodeName(), alarm))));
    }

    /**
     * kubeadm empties etcd's directory when it resets a host, also after a failed join. Snapshots stored there would be lost.
     *
     * @param members whether hosts that are nodes are reset too
     */
    public Guard otherFiles(boolean members) {
        return HostGuard.of(
                "EtcdFolder",
                (view, host) -> of(host).otherFiles().isEmpty() || (host.member() && !members)
                        ? Optional.empty()
                        : Problem.of(
                                String.join(", ", of(host).otherFiles())
                                        + " would be deleted because kubeadm empties that directory when it resets a host",
                                "move it elsewhere"));
    }

    /** All members return the same list, so only the first control plane reports it. */
    @Override
    public void findings(ClusterView view, HostView host, BiConsumer<String, Problem> report) {
        if (view.firstControlPlane().filter(host::equals).isPresent()) {
            of(host).unstartedMembers()
                    .forEach(url -> report.accept(
                            "ghost/" + url,
                            new Problem(
                                    "the etcd member at " + url
                                            + " never started and prevents other control planes from joining",
                                    "to find its ID, run " + etcdctl(host.nodeName())
                                            + " member list, then run the same command with member remove ID")));
        }
    }

    @Override
    public DriftKind drift() {
        return DriftKind.etcd;
    }

    static String disarm(String node, String alarm) {
        return alarm.contains("NOSPACE")
                ? "delete unused objects, then run these etcdctl commands in order: endpoint status -w json (shows the revision), compact REVISION, defrag --cluster, alarm disarm. Prefix each with: "
                        + etcdctl(node)
                : "replace the corrupt member, then run " + etcdctl(node) + " alarm disarm";
    }

    /** The start of an etcdctl command. The binary exists only in the etcd pods. */
    static String etcdctl(String node) {
        var pki = "/etc/kubernetes/pki/etcd/";
        return "kubectl -n kube-system exec etcd-" + node + " -- etcdctl --cacert " + pki + "ca.crt --cert " + pki
                + "peer.crt --key " + pki + "peer.key";
    }
}
