package dev.kubeone.client.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "disarm",
        description = {
            "Disarm etcd alarms.",
            "Does not fix their cause. To free space and disarm NOSPACE in one run, use apply."
        },
        footer = {"", "Examples:", "  kubeone-client etcd disarm cp-1", "  kubeone-client etcd disarm --all"})
final class EtcdDisarmCommand implements Callable<Integer> {
    @ParentCommand
    private EtcdCommand etcd;

    @Mixin
    private QueryOptions options;

    @Mixin
    private EtcdMemberArgument member;

    @Option(
            names = "--force",
            description = "Also disarm CORRUPT, after the corrupt member was replaced. Requires the admin role.")
    private boolean force;

    @Override
    public Integer call() {
        var selected = member.selected();
        return options.etcd(etcd.root(), dialogue -> dialogue.disarm(selected, force));
    }
}
