package dev.kubeone.workflows.trust;

import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.etcd.DefragmentRequest;
import dev.kubeone.model.etcd.DisarmRequest;
import dev.kubeone.model.messages.HostKeysRequest;
import dev.kubeone.model.messages.MachinesRequest;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.ScheduledRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.workflows.contract.Names;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Determines the role that a request requires. */
final class Roles {
    private static final Set<String> LOOKS = Set.of(
            "RehearseWorkflow", "WorkerKeyWorkflow", "HealthWorkflow", "EtcdStatusWorkflow", "CertificatesWorkflow");
    private static final Set<String> CREDENTIALS =
            Set.of("KubeconfigWorkflow", "ClientCertificateWorkflow", "PkiArchiveWorkflow", "ImportWorkflow");

    private Roles() {}

    /**
     * Returns the role required to start a workflow.
     *
     * @param input the decoded workflow input
     */
    static Role toStart(String type, @Nullable Object input) {
        if (LOOKS.contains(type)) {
            return Role.VIEW;
        }
        if (input instanceof RunRequest run && run.planOnly()) {
            return Role.VIEW;
        }
        if (input instanceof BackupRequest backup) {
            return switch (backup.action()) {
                case LIST -> Role.VIEW;
                case CREATE, VERIFY -> Role.OPERATE;
                case SET_RECIPIENTS, DELETE, DOWNLOAD, IMPORT, SNAPSHOT -> Role.ADMIN;
            };
        }
        if (input instanceof HostKeysRequest keys) {
            return keys.confirmed().isEmpty() ? Role.VIEW : Role.OPERATE;
        }
        if (input instanceof DefragmentRequest defragment) {
            return defragment.force() ? Role.ADMIN : Role.OPERATE;
        }
        if (input instanceof DisarmRequest disarm) {
            return disarm.force() ? Role.ADMIN : Role.OPERATE;
        }
        if (input instanceof MachinesRequest machines) {
            return machines.change() == MachinesRequest.Change.NONE ? Role.VIEW : Role.OPERATE;
        }
        if (CREDENTIALS.contains(type)
                || Names.runKind(type).filter(RunKind::needsAdmin).isPresent()) {
            return Role.ADMIN;
        }
        if (input instanceof ScheduledRequest scheduled) {
            return scheduled.run().options().fix().isEmpty() ? Role.OPERATE : Role.APPROVE;
        }
        return input instanceof RunRequest run && run.autoApprove() ? Role.APPROVE : Role.OPERATE;
    }

    /** Returns the role required for a decision. */
    static Role toDecide(String name) {
        return switch (name) {
            case "approve" -> Role.APPROVE;
            // An unsigned run may have been approved, or had steps forced, by any client of the server.
            case "force", LateSignatures.UPDATE -> Role.ADMIN;
            default -> Role.OPERATE;
        };
    }
}
