package dev.kubeone.steps.restore;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Restores the uploaded snapshot into a new data directory, and puts the backup's keys next to it. */
public final class PrepareRestore implements HostStep<PrepareRestore.Inputs>, ScriptStep {

    private static final String FILES = "BACKUP_FILES";
    private static final String PKI = "/etc/kubernetes/pki/";

    /** @param kubeadmConfig only for a host without a control plane, which also needs the CAs */
    public record Inputs(
            String backup,
            String work,
            String name,
            String peerUrl,
            String initialCluster,
            String token,
            long bump,
            boolean unencrypted,
            Optional<String> kubeadmConfig) {}

    /** A member of the restored etcd cluster. */
    public record Member(HostView host, String name, String peerUrl) {}

    @Override
    public String title() {
        return "restore the snapshot into a new directory";
    }

    /** No difference requires this step. Operations plan it with {@link #planned}. */
    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return Optional.empty();
    }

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
                        "kubeone-" + point.requestedAtMs(),
                        point.newRevision() - backup.revision(),
                        backup.full() && backup.encryptionConfig().isEmpty(),
                        host.member() ? Optional.empty() : Optional.of(new KubeadmConfig(view).init(host))))
                .policy(1800, 3, false)
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("etcd/data/scratch.sh");
    }

    @Override
    public Set<String> secrets() {
        return Set.of(FILES);
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs, () -> files(context, inputs));
    }

    private static Map<String, Secret> files(StepContext context, Inputs inputs) {
        var backup = context.backups().find(context.input().cluster(), inputs.backup());
        var contents = context.backups().contents(backup);
        var files = new TreeMap<String, byte[]>();
        if (inputs.kubeadmConfig().isPresent()) {
            RestorePoint.KEYS.forEach(path -> contents.file(PKI + path).ifPresent(content -> files.put(path, content)));
        }
        contents.file(backup.encryptionConfig()).ifPresent(content -> files.put("kubeone/encryption.yaml", content));
        var lines = files.entrySet().stream()
                .map(file -> file.getKey() + " " + Base64.getEncoder().encodeToString(file.getValue()))
                .collect(Collectors.joining("\n"));
        return lines.isEmpty() ? Map.of() : Map.of(FILES, new Secret(lines));
    }
}
