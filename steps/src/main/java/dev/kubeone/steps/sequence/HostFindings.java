package dev.kubeone.steps.sequence;

import dev.kubeone.model.facts.Foreign;
import dev.kubeone.model.facts.Foreign.Kind;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.guards.Etcdctl;
import dev.kubeone.steps.guards.MovedNodes;
import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.planning.HostView;
import dev.kubeone.steps.work.RenewPodRange;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** What keeps the pods of a node from their work, as a look at its host shows it; a node may be Ready with all of it. */
record HostFindings(ClusterView view, HostView host) {

    /**
     * One that is for a person to cure.
     *
     * @param id the same from look to look, and of no other on that host
     */
    record Told(String id, DriftKind kind, String sentence, String next) {
        private static Told system(String id, String sentence, String next) {
            return new Told(id, DriftKind.system, sentence, next);
        }
    }

    List<Told> all() {
        var pods = Stream.of(each(Kind.POD_APART, HostFindings::apart), each(Kind.TOKEN_KEY, HostFindings::tokens));
        var network = Stream.of(
                each(Kind.PODS_REFUSED, HostFindings::refused),
                each(Kind.NO_SERVICES, HostFindings::services),
                each(Kind.NO_API, api -> unknown("the node's pod range", api.what() + ": " + api.detail())),
                moved(),
                lost());
        return Stream.of(
                        pods.flatMap(found -> found),
                        each(Kind.STOPPED, HostFindings::stopped),
                        ghosts(),
                        authority(),
                        room(),
                        each(Kind.READ_ONLY, HostFindings::readOnly),
                        plugins(),
                        resolver(),
                        each(Kind.UNKNOWN, check -> unknown(check.what(), check.detail())),
                        host.ready() ? network.flatMap(found -> found) : none())
                .flatMap(found -> found)
                .toList();
    }

    private static Stream<Told> none() {
        return Stream.of();
    }

    private Stream<Told> each(Kind kind, Function<Foreign, Told> told) {
        return host.facts().foreign(kind).stream().map(told);
    }

    private static Told unknown(String check, String reason) {
        return Told.system(
                "unchecked/" + check.replaceAll("\\W+", "-"),
                "could not check " + check + ": " + reason,
                "run the command again; if this persists, check the host's load and network");
    }

    private static Told apart(Foreign pod) {
        var name = pod.what().split("/", 2);
        return Told.system(
                "apart/" + pod.what(),
                "pod " + pod.what() + " has the network " + pod.detail()
                        + " instead of the cluster's, and no other node reaches it",
                "kubectl -n " + name[0] + " delete pod " + name[1]
                        + ", and create it again where no Deployment or other controller does");
    }

    private static Told stopped(Foreign program) {
        return Told.system(
                "stopped/" + program.what(),
                program.what() + " does not run"
                        + (program.detail().isEmpty() ? "" : "; its log ends with: " + program.detail()),
                "correct that on the host; see its log under /var/log/pods, and journalctl -u kubelet");
    }

    private static Told tokens(Foreign key) {
        return Told.system(
                "tokens",
                "the API server refuses the tokens of pods: they were signed with another key than " + key.what(),
                "put the earlier sa.key and sa.pub back on every control plane and restart its kube-apiserver and"
                        + " kube-controller-manager; if they are lost, delete all pods that ask the API, those of"
                        + " kube-system first");
    }

    private static Told readOnly(Foreign folder) {
        return Told.system(
                "read-only" + folder.what(),
                folder.what() + " takes no writes, and containers cannot start",
                "see what happened to its disk (dmesg, findmnt -T " + folder.what()
                        + "); reboot the host once it is well");
    }

    /** That of flannel is brought back by a step. */
    private Stream<Told> plugins() {
        return host.facts().foreign(Kind.NO_PLUGIN).stream()
                .filter(program -> !RenewPodRange.isFlannels(program))
                .map(program -> Told.system(
                        "plugin",
                        program.what() + " is missing, which " + program.detail() + " names, and no pod gets a network",
                        "install the package kubernetes-cni again, or have the pod network's own pod on this node"
                                + " replaced, whichever brought it"));
    }

    /** Every member tells the same: the first control plane speaks for them. */
    private Stream<Told> ghosts() {
        return speaks()
                ? each(
                        Kind.ETCD_GHOST,
                        member -> new Told(
                                "ghost/" + member.what(),
                                DriftKind.etcd,
                                "etcd has a member at " + member.what()
                                        + " that never started; while it is there no other control plane can join",
                                "remove it: " + Etcdctl.on(host.nodeName())
                                        + " member list shows its ID, the same with member remove ID"))
                : none();
    }

    private boolean speaks() {
        return authorities().findFirst().filter(host::equals).isPresent();
    }

    private Stream<HostView> authorities() {
        return view.controlPlanesLeaderFirst().stream()
                .filter(each ->
                        each.member() && !each.facts().cluster().caHash().isEmpty());
    }

    private Stream<Told> authority() {
        var known = authorities().map(each -> each.facts().cluster().caHash()).findFirst();
        return known
                .filter(hash -> host.facts().reachable()
                        && host.member()
                        && !hash.equals(host.facts().cluster().caHash()))
                .stream()
                .map(hash -> Told.system(
                        "authority",
                        "its /etc/kubernetes/pki/ca.crt is not the cluster's: the kubelet refuses the API servers, and logs,"
                                + " exec and metrics of its pods fail",
                        "copy that file from a control plane, then systemctl restart kubelet"));
    }

    private Stream<Told> room() {
        return each(
                Kind.NO_ROOM,
                disk -> Told.system(
                        "room/" + disk.what(),
                        disk.what() + " is full (" + disk.detail()
                                + " free), and no container starts without room there",
                        "free space on it: du -xh " + disk.what() + " | sort -h | tail shows who takes it"));
    }

    /** Without any, CoreDNS does not start. Where it runs beside one of the host's own, somebody has given it others. */
    private Stream<Told> resolver() {
        var suffers = view.facts().api().symptoms().stream()
                .anyMatch(symptom -> symptom.id().equals("workload/coredns"));
        return host.facts().foreign(Kind.NAME_SERVER).stream()
                .filter(server -> server.what().isEmpty() || suffers)
                .map(server -> Told.system(
                        "resolver",
                        server.detail()
                                + (server.what().isEmpty()
                                        ? " names no name server, and CoreDNS does not start without one"
                                        : " names the host itself as name server (" + server.what()
                                                + "), and CoreDNS asks itself in a loop"),
                        "name a server there that pods reach; then kubectl -n kube-system rollout restart"
                                + " deployment coredns"));
    }

    private static Told refused(Foreign service) {
        return Told.system(
                "services",
                "its pods do not reach the API at " + service.what() + ", the host itself does: " + service.detail(),
                "let the pod network connect to TCP 6443 of the control planes: a firewall there refuses it"
                        + " (iptables -S INPUT, nft list ruleset)");
    }

    private static Told services(Foreign service) {
        return Told.system(
                "services",
                "Services are not reached: " + service.what() + ": " + service.detail(),
                "kube-proxy does not run there: kubectl -n kube-system get pods -l k8s-app=kube-proxy -o wide; where the pod"
                        + " network does its work, see the log of its pod on that node");
    }

    private Stream<Told> moved() {
        return MovedNodes.known(host).filter(known -> isCutOff()).stream()
                .map(known -> new Told(
                        "address",
                        DriftKind.nodes,
                        "its pods are not reached: its node has the address " + known + ", and the host has "
                                + host.config().privateAddress(),
                        MovedNodes.CURE));
    }

    private Stream<Told> lost() {
        return MovedNodes.known(host).isPresent()
                ? none()
                : each(
                        Kind.PACKETS_LOST,
                        service -> Told.system(
                                "packets",
                                "answers of CoreDNS at " + service.what()
                                        + " do not arrive, or only from some of its pods",
                                "see that the hosts' network lets through the pod network's packets, UDP 8472 with flannel"
                                        + " and Cilium, and those of full size: ping -M do -s 1472 HOST"));
    }

    private boolean isCutOff() {
        return !host.facts().foreign(Kind.PACKETS_LOST).isEmpty();
    }
}
