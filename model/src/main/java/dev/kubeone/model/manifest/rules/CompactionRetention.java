package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.ControlPlaneComponents;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.DisplayValue;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** etcd fails to start if the retention is invalid for the compaction mode. */
final class CompactionRetention implements Rule {
    private static final String PATH = "controlPlaneComponents.etcd";

    @Override
    public String sentence() {
        return "`autoCompactionRetention` must be a duration or an integer. In `revision` mode, it must be "
                + "an integer.";
    }

    @Override
    public List<String> fields() {
        return List.of(
                "controlPlaneComponents.etcd.autoCompactionRetention",
                "controlPlaneComponents.etcd.autoCompactionMode");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        ControlPlaneComponents.Etcd etcd = cluster.controlPlaneComponents().etcd();
        String retention = etcd.autoCompactionRetention();
        boolean number = retention.matches("[0-9]{1,15}");
        boolean good = etcd.autoCompactionMode().equals("revision") ? number : number || Quantities.duration(retention);
        if (!etcd.autoCompactionMode().isEmpty() && !good && !findings.unreadWithin(PATH)) {
            findings.problem(
                    PATH + (retention.isEmpty() ? "" : ".autoCompactionRetention"),
                    "expected " + (etcd.autoCompactionMode().equals("revision") ? "" : "a duration or ")
                            + "an integer for autoCompactionRetention, got " + DisplayValue.quoted(retention),
                    "");
        }
    }
}
