package dev.kubeone.steps.kubelet;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import java.util.List;

/** The baseline against which file drift is detected. */
public final class FileRecord extends Feature {
    public FileRecord() {
        super("file-record", DriftKind.files, "a baseline of Kubernetes files, used to detect and revert changes");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(new OnHost(HostPhase.MEMBER, new RecordFiles()));
    }
}
