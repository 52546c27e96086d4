package dev.kubeone.steps.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.hosts.Command;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptReport;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Restores the uploaded snapshot into a new data directory, and puts the backup's keys next to it. */
@Does("restore the snapshot into a new directory")
@Uses({"etcd/data/scratch.sh", "packages/pull.sh", "etcd/snapshot-tool.sh"})
public final class PrepareRestore implements ScriptStep<PrepareRestore.Inputs> {

    /**
     * @param kubeadmConfig only for a host without a control plane, which also needs the CAs
     * @param encryptionSource see {@link EncryptionChoice#source}
     */
    public record Inputs(
            String backup,
            String work,
            String name,
            String peerUrl,
            String initialCluster,
            String token,
            long bump,
            boolean unencrypted,
            Optional<String> kubeadmConfig,
            Optional<String> encryptionSource) {}

    /** A member of the restored etcd cluster. */
    public record Member(HostView host, String name, String peerUrl) {}

    public Optional<PlannedStep> planned(ClusterView view, RestorePoint point, Member member, List<Member> all) {
        var backup = point.backup();
        var host = member.host();
        return Need.of(
                        this,
                        host,
                        "the revision is raised to " + point.newRevision() + ", so that all clients list again")
                .inputs(new Inputs(
                        backup.name(),
                        point.replacement().work(),
                        member.name(),
                        member.peerUrl(),
                        all.stream()
                                .map(each -> each.name() + "=" + each.peerUrl())
                                .collect(Collectors.joining(",")),
                        point.token(),
                        point.newRevision() - backup.revision(),
                        point.plainSecrets()
                                || (point.encryption().replaced()
                                        && point.encryption().writesPlain()),
                        host.member() ? Optional.empty() : Optional.of(new KubeadmConfig(view).init(host)),
                        Optional.of(point.encryption().source())))
                .timeoutSeconds(1800)
                .attempts(3)
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var files = files(context, inputs).getBytes(UTF_8);
        var receive = new Command(
                "receive-files",
                Script.file("restore/receive-files.sh").text(),
                Map.of("WORK", inputs.work(), "BYTES", Integer.toString(files.length)),
                Duration.ofMinutes(5));
        var result = context.session().upload(receive, sink -> {
            try {
                sink.write(files);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        if (!result.succeeded()) {
            throw new OperatorException(
                    ScriptReport.failure(title(), context.input().step().host(), result));
        }
        return context.runJob(script(""), inputs);
    }

    private static String files(StepContext context, Inputs inputs) {
        var backup = context.backups().find(context.input().cluster(), inputs.backup());
        var archived = new ArchivedFiles(context.backups().contents(backup));
        var files = inputs.kubeadmConfig().isPresent() ? archived.forNewHost() : archived.forControlPlane();
        var source = inputs.encryptionSource().orElse(EncryptionChoice.BACKUP);
        if (source.equals(EncryptionChoice.CURRENT)) {
            files.remove(ArchivedFiles.ENCRYPTION);
        } else if (!source.equals(EncryptionChoice.BACKUP)) {
            files.put(ArchivedFiles.ENCRYPTION, retired(context, source).getBytes(UTF_8));
        }
        return files.entrySet().stream()
                .map(file -> file.getKey() + " " + Base64.getEncoder().encodeToString(file.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    private static String retired(StepContext context, String name) {
        return context.input().controlPlanes().stream()
                .flatMap(host -> HostValues.keys(context.session(host)).file(name).stream())
                .findFirst()
                .orElseThrow(() -> FailureKind.WAITING_FOR_DECISION.error(
                        "read the snapshot's encryption key",
                        "",
                        "no control plane has /etc/kubernetes/pki/kubeone/" + name + " anymore",
                        "put the file back and retry, or cancel the run; nothing was stopped"));
    }
}
