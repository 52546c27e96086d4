package dev.kubeone.steps.files;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.InputFamily;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the manifest's files, and restarts containerd or the kubelet if it reads one. */
@Does("write the manifest's files")
@Uses({"kubelet/record.sh", "kubelet/restart.sh", "files/undo.sh", "files/services.sh"})
public final class WriteFiles implements HostScript<WriteFiles.Inputs> {
    private static final String REFERENCE = "__REFERENCE";

    /** @param customFile "n" is the content of the nth file; see the script for the other suffixes */
    public record Inputs(InputFamily customFile) {}

    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return !WantedFile.on(view, host).isEmpty();
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var written = CustomFilesCheck.FILES.of(host).written();
        var due = WantedFile.on(view, host).stream()
                .filter(wanted -> !written.contains(
                        new CustomFilesCheck.Written(wanted.file().path(), wanted.id())))
                .toList();
        return due.isEmpty()
                ? Optional.empty()
                : Need.of(
                                this,
                                host,
                                due.stream()
                                        .map(wanted -> difference(host, wanted))
                                        .toList())
                        .inputs(inputs(due))
                        .timeoutSeconds(420)
                        .attempts(3)
                        .mayInterrupt(host.member()
                                && due.stream()
                                        .anyMatch(wanted ->
                                                restartsService(wanted.file().path())))
                        .planned();
    }

    /** Must agree with {@code service_of} in services.sh. */
    static boolean restartsService(String path) {
        return path.matches(
                "/etc/containerd/conf\\.d/.*|/etc/(default|sysconfig)/kubelet|.*/(containerd|kubelet)\\.service\\.d/.*");
    }

    private static Difference difference(HostView host, WantedFile wanted) {
        var path = wanted.file().path();
        var facts = CustomFilesCheck.FILES.of(host);
        if (!facts.present().contains(path)) {
            return Difference.missing(path);
        }
        var ours = facts.written().stream().anyMatch(written -> written.path().equals(path));
        if (!wanted.file().secret().isEmpty()) {
            return ours
                    ? Difference.content(path, "", "")
                    : Difference.because(path + " is not managed yet; a copy is kept");
        }
        return ManagedFiles.withDigest(host, path, wanted.digest())
                .orElseGet(() -> Difference.because(
                        path + (ours ? " has another mode" : " has this content, but is not managed yet")));
    }

    private static Inputs inputs(List<WantedFile> due) {
        var values = new TreeMap<String, String>();
        for (int n = 0; n < due.size(); n++) {
            var wanted = due.get(n);
            values.put(String.valueOf(n), wanted.content());
            values.put(n + "__PATH", wanted.file().path());
            values.put(n + "__ID", wanted.id());
            values.put(n + "__READERS", String.join(" ", wanted.readers()));
            if (!wanted.file().secret().isEmpty()) {
                values.put(n + REFERENCE, wanted.file().secret());
            }
        }
        return new Inputs(new InputFamily(values));
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(
                script(""),
                inputs,
                () -> inputs.customFile().values().entrySet().stream()
                        .filter(input -> input.getKey().endsWith(REFERENCE))
                        .collect(Collectors.toMap(
                                input -> "CUSTOM_FILE_" + input.getKey().replace(REFERENCE, "__SECRET"),
                                input -> context.secrets().resolve(input.getValue()))));
    }
}
