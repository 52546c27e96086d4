package dev.kubeone.client.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "defragment",
        description = {
            "Shrink the database files of etcd members.",
            "A member serves no requests meanwhile. With --all, defragments one member at a time and the leader last, "
                    + "and waits for each to be healthy again. Requires disk space for a second copy of the data."
        },
        footer = {
            "",
            "Examples:",
            "  kubeone-client etcd defragment cp-1",
            "  kubeone-client etcd defragment --all --compact"
        })
final class EtcdDefragmentCommand implements Callable<Integer> {
    @ParentCommand
    private EtcdCommand etcd;

    @Mixin
    private QueryOptions options;

    @Mixin
    private EtcdMemberArgument member;

    @Option(names = "--compact", description = "Discard all old revisions first.")
    private boolean compact;

    @Option(
            names = "--force",
            description = "Proceed even if another member is unhealthy and the rest have no quorum meanwhile. "
                    + "Requires the admin role.")
    private boolean force;

    @Override
    public Integer call() {
        var selected = member.selected();
        return options.etcd(etcd.root(), dialogue -> dialogue.defragment(selected, compact, force));
    }
}
