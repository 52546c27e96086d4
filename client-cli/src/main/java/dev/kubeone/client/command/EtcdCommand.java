package dev.kubeone.client.command;

import picocli.CommandLine.Command;

@Command(
        name = "etcd",
        description = "Inspect and maintain etcd over SSH, even if the Kubernetes API is down.",
        subcommands = {
            EtcdMembersCommand.class,
            EtcdStatusCommand.class,
            EtcdSnapshotCommand.class,
            EtcdDefragmentCommand.class,
            EtcdDisarmCommand.class,
            EtcdRecoverCommand.class,
        },
        footer = {"", "Example:", "  kubeone-client etcd status -m kubeone.yaml"})
final class EtcdCommand extends GroupCommand {}
