package dev.kubeone.steps.index;

import dev.kubeone.manifests.files.FileKind;
import dev.kubeone.manifests.files.NamedFile;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/**
 * Checks that each file referenced by the manifest was sent with it. Older clients and their schedules do not send
 * files.
 */
public final class FilesTransferred implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return NamedFile.of(view.manifest()).stream()
                // Chart values are not needed yet.
                .filter(file -> file.kind() != FileKind.HELM_VALUES)
                .filter(file -> view.files().digestOf(file.field()).isEmpty())
                .map(file -> blocker(
                        "",
                        "the file " + file.path() + " of " + file.field() + " was not sent with the manifest",
                        "start the run, or create the schedule, with a client of this version"))
                .toList();
    }
}
