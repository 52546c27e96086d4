package dev.kubeone.client.command;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.pki.RotationGoal;
import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "apply",
        description = {
            "Install, upgrade or repair a cluster to match its manifest.",
            "Also completes interrupted work, joins new hosts and deploys addons. Hosts removed from the "
                    + "manifest are reported and left unchanged unless --remove-hosts is set. Prints the plan, "
                    + "prompts for approval, and watches the run. Ctrl-C detaches without stopping the run."
        },
        footer = {"", "Example:", "  kubeone-client apply -m kubeone.yaml"})
final class ApplyCommand extends ConvergeCommand {

    /** The options of {@code apply --remove-hosts}, for the commands that preview it. */
    static final RunOptions REMOVING_HOSTS = RunOptions.of(new RunKind.ApplyOptions(FixOption.all(), true, false));

    @Mixin
    private FixOption fix;

    @Mixin
    private ApproveEachOption approveEach;

    @Option(
            names = "--remove-hosts",
            description =
                    "Remove hosts that are no longer in the manifest from the cluster, and reset them. New hosts join first, so this replaces any or all hosts.")
    private boolean removeHosts;

    @Option(
            names = "--adopt",
            description = "Adopt a running cluster that KubeOne or kubeadm made. Takes a backup and records "
                    + "ownership; restarts and changes nothing else.")
    private boolean adopt;

    @Option(
            names = "--rotate-encryption-key",
            description = "Only rotate the encryption key, as rotate encryption-key --to drop does.")
    private boolean rotateKey;

    ApplyCommand() {
        super(RunKind.APPLY);
    }

    @Override
    RunKind kind() {
        if (rotateKey) {
            return RunKind.ROTATE;
        }
        return adopt ? RunKind.ADOPT : super.kind();
    }

    @Override
    void check() {
        super.check();
        if (rotateKey && (adopt || removeHosts)) {
            throw FailureKind.USAGE.error(
                    "rotate the encryption key",
                    "",
                    "--rotate-encryption-key changes nothing else, so it cannot be combined with --adopt or --remove-hosts",
                    "run them one after the other");
        }
        if (adopt && removeHosts) {
            throw FailureKind.USAGE.error(
                    "adopt the cluster",
                    "",
                    "--adopt changes nothing else, so it cannot be combined with --remove-hosts",
                    "run apply --adopt first, then apply --remove-hosts");
        }
    }

    @Override
    RunOptions options() {
        if (rotateKey) {
            return RunOptions.of(new RunKind.RotateOptions(
                    Credential.ENCRYPTION_KEY,
                    RotationGoal.DROP,
                    false,
                    false,
                    console().clock().millis()));
        }
        var adoptKubeOne = isKubeOne();
        return adopt
                ? RunOptions.NONE
                : super.options()
                        .and(new RunKind.ApplyOptions(fix.kinds("all"), removeHosts, adoptKubeOne))
                        .and(new RunKind.UpgradeOptions(approveEach.each()));
    }
}
