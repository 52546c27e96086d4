package dev.kubeone.client.command;

import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Command;

@Command(
        name = "renew",
        description = {
            "Renew the certificates and kubeconfigs of the control planes, one host at a time.",
            "Also renews kubelet certificates that are due. The previous certificates stay valid; to revoke them, "
                    + "use rotate ca."
        },
        footer = {"", "Example:", "  kubeone-client certificates renew -m kubeone.yaml"})
final class CertificatesRenewCommand extends OneOffCommand {
    CertificatesRenewCommand() {
        super(RunKind.RENEW);
    }

    /** KubeOne does not prompt. */
    @Override
    boolean approved() {
        return super.approved() || isKubeOne();
    }

    @Override
    RunOptions options() {
        return RunOptions.of(new RunKind.RenewOptions(now()));
    }
}
