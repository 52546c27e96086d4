package dev.kubeone.client.command;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.pki.RotationGoal;
import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rotate",
        description = {
            "Replace the CAs, the service account key or the encryption key.",
            "A rotation takes a backup and has three phases: trust both credentials, switch to the new one, and drop "
                    + "the old one. Each run completes the next phase. Until the last one, the rotation can wait or "
                    + "be rolled back."
        },
        footer = {
            "",
            "Examples:",
            "  kubeone-client rotate ca -m kubeone.yaml",
            "  kubeone-client rotate encryption-key --to drop -m kubeone.yaml"
        })
final class RotateCommand extends OneOffCommand {
    private static final String CREDENTIALS = "ca, service-account-key or encryption-key";

    @Parameters(paramLabel = "CREDENTIAL", description = "One of " + CREDENTIALS + ".")
    private String credential;

    @Option(
            names = "--to",
            paramLabel = "PHASE",
            description = "Run all phases up to trust, switch or drop. Default: the next phase.")
    private String to = "";

    @Option(names = "--rollback", description = "Return to the old credential and remove the new one.")
    private boolean rollback;

    @Option(
            names = "--restart-workloads",
            description = "Before the switch to a new CA, restart the Deployments, DaemonSets and StatefulSets in all "
                    + "namespaces that may not trust it yet.")
    private boolean restartWorkloads;

    @Option(names = "--force", description = "Continue although objects in the cluster depend on the old credential.")
    private boolean force;

    RotateCommand() {
        super(RunKind.ROTATE);
    }

    @Override
    RunOptions options() {
        var chosen = Credential.of(credential)
                .orElseThrow(() -> usage("unknown credential " + credential, "pass " + CREDENTIALS));
        if (restartWorkloads && chosen != Credential.CA) {
            throw usage("--restart-workloads applies only to ca", "omit it");
        }
        return RunOptions.of(new RunKind.RotateOptions(chosen, goal(), force, restartWorkloads, now()));
    }

    private RotationGoal goal() {
        if (rollback && !to.isEmpty()) {
            throw usage("--rollback cannot be combined with --to", "omit one of them");
        }
        return switch (to) {
            case "" -> rollback ? RotationGoal.ROLLBACK : RotationGoal.NEXT;
            case "trust" -> RotationGoal.TRUST;
            case "switch" -> RotationGoal.SWITCH;
            case "drop" -> RotationGoal.DROP;
            default -> throw usage("unknown phase " + to, "pass --to trust, --to switch or --to drop");
        };
    }

    private static OperatorException usage(String why, String next) {
        return FailureKind.USAGE.error("rotate a credential", "", why, next);
    }
}
