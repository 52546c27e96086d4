package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.EtcdDialogue;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "members",
        description = {
            "List the etcd members.",
            "Works without quorum. The table and the JSON fields are those of KubeOne."
        },
        footer = {"", "Example:", "  kubeone-client etcd members -m kubeone.yaml -o json"})
final class EtcdMembersCommand implements Callable<Integer> {
    @ParentCommand
    private EtcdCommand etcd;

    @Mixin
    private QueryOptions options;

    @Override
    public Integer call() {
        return options.etcd(etcd.root(), EtcdDialogue::members);
    }
}
