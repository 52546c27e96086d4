package dev.kubeone.steps.files;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.List;
import java.util.Optional;

/** Removes the files that a run wrote and that the manifest does not list. */
@Does("remove obsolete files")
@Uses({"kubelet/record.sh", "kubelet/restart.sh", "files/undo.sh", "files/services.sh"})
public final class RemoveFiles implements HostScript<RemoveFiles.Inputs> {
    public record Inputs(List<String> obsoleteFiles) {}

    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return false;
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var wanted = WantedFile.on(view, host).stream()
                .map(each -> each.file().path())
                .toList();
        var paths = CustomFilesCheck.FILES.of(host).written().stream()
                .map(CustomFilesCheck.Written::path)
                .filter(path -> !wanted.contains(path))
                .toList();
        return paths.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, paths.stream().map(Difference::unwanted).toList())
                        .inputs(new Inputs(paths))
                        .timeoutSeconds(420)
                        .attempts(3)
                        .skippable()
                        .mayInterrupt(paths.stream().anyMatch(WriteFiles::restartsService))
                        .planned();
    }
}
