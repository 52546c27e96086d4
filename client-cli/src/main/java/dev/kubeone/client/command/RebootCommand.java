package dev.kubeone.client.command;

import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "reboot",
        description = {
            "Drain and reboot hosts.",
            "Control planes are drained one at a time and hand over the virtual IP and etcd's leadership. Workers "
                    + "follow in batches."
        },
        footer = {
            "",
            "Examples:",
            "  kubeone-client reboot -m kubeone.yaml --if-required",
            "  kubeone-client reboot -m kubeone.yaml --hosts w-1,w-2"
        })
final class RebootCommand extends OneOffCommand {
    @Option(names = "--if-required", description = "Reboot only the hosts whose installed updates need it.")
    private boolean ifRequired;

    @Mixin
    private HostSelectionOption hosts;

    @Mixin
    private ApproveEachOption approveEach;

    RebootCommand() {
        super(RunKind.REBOOT);
    }

    @Override
    RunOptions options() {
        return hosts.addTo(RunOptions.of(new RunKind.UpgradeOptions(approveEach.each()))
                .and(new RunKind.RebootOptions(ifRequired, now())));
    }
}
