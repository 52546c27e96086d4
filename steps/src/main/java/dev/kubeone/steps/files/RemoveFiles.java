package dev.kubeone.steps.files;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;

/** Removes the files that a run wrote and that the manifest does not list. */
public final class RemoveFiles implements HostStep<RemoveFiles.Inputs>, ScriptStep {
    public record Inputs(List<String> obsoleteFiles) {}

    @Override
    public String title() {
        return "remove obsolete files";
    }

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

    @Override
    public Script script(String variant) {
        return Script.of(getClass())
                .with("kubelet/record.sh", "kubelet/restart.sh", "files/undo.sh", "files/services.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
