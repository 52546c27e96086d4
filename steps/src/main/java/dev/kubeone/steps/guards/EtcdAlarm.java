package dev.kubeone.steps.guards;

import dev.kubeone.model.facts.Foreign;
import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.planning.HostView;
import java.util.Optional;

/** An etcd that has raised an alarm takes no writes, and so the API takes none: nothing that a run does would last. */
public final class EtcdAlarm extends HostGuard {
    @Override
    public String name() {
        return "EtcdAlarm";
    }

    @Override
    Optional<Finding> look(ClusterView view, HostView host) {
        return host.facts().foreign(Foreign.Kind.ETCD_ALARM).stream()
                .findFirst()
                .flatMap(alarm -> Finding.of(
                        "etcd has raised the alarm " + alarm.what() + " and takes no writes",
                        cure(host.nodeName(), alarm.what())));
    }

    /**
     * What to do about an alarm.
     *
     * @param node of a member, whose pod has the program that disarms it
     * @param alarm as etcd names it: NOSPACE, CORRUPT
     */
    static String cure(String node, String alarm) {
        return alarm.contains("NOSPACE")
                ? "delete objects that nobody needs, then run these one by one: endpoint status -w json (tells the revision), compact REVISION, defrag --cluster, alarm disarm; each behind: "
                        + Etcdctl.on(node)
                : "replace the corrupt member, then: " + Etcdctl.on(node) + " alarm disarm";
    }
}
