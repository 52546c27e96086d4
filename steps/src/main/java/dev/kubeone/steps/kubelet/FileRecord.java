package dev.kubeone.steps.kubelet;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.OnHost;
import dev.kubeone.steps.feature.Phase;
import java.util.List;

/** What drift of files is told by. */
public final class FileRecord extends Feature {
    public FileRecord() {
        super("file-record", DriftKind.files, "a record of the files that are found and put back when they change");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(new OnHost(Phase.MEMBER, new RecordFiles()));
    }
}
