package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.EtcdDialogue;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "status",
        description = {
            "Show the health, role, size and alarms of each etcd member.",
            "Works without quorum. Exits with 11 if a member is unhealthy or an alarm is active, or else with 14 if a "
                    + "member could not be checked."
        },
        footer = {"", "Example:", "  kubeone-client etcd status -m kubeone.yaml"})
final class EtcdStatusCommand implements Callable<Integer> {
    @ParentCommand
    private EtcdCommand etcd;

    @Mixin
    private QueryOptions options;

    @Override
    public Integer call() {
        return options.etcd(etcd.root(), EtcdDialogue::status);
    }
}
