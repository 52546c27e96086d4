package dev.kubeone.client.command;

import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "patch",
        description = {
            "Install operating system updates, and reboot the hosts that need it.",
            "The plan lists the packages, and only those are installed. containerd gets its newest patch version, "
                    + "and Kubernetes is not changed. "
                    + "Control planes are drained one at a time, and workers in batches."
        },
        footer = {
            "",
            "Examples:",
            "  kubeone-client patch -m kubeone.yaml --dry-run",
            "  kubeone-client patch -m kubeone.yaml --security-only --selector tier=web"
        })
final class PatchCommand extends OneOffCommand {
    @Option(names = "--security-only", description = "Install only security updates and what they depend on.")
    private boolean securityOnly;

    @Mixin
    private HostSelectionOption hosts;

    @Mixin
    private ApproveEachOption approveEach;

    PatchCommand() {
        super(RunKind.PATCH);
    }

    @Override
    RunOptions options() {
        return hosts.addTo(RunOptions.of(new RunKind.UpgradeOptions(approveEach.each()))
                .and(new RunKind.PatchOptions(true, securityOnly, now())));
    }
}
