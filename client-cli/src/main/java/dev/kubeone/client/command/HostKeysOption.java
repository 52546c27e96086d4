package dev.kubeone.client.command;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.dialogue.HostKeysDialogue;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.manifest.KubeOneCluster;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The flag of every command that contacts the hosts of a manifest. */
final class HostKeysOption {

    @Option(
            names = "--accept-new-host-keys",
            scope = ScopeType.INHERIT,
            description = "Trust the SSH keys of unknown hosts without prompting. A changed key is still refused.")
    private boolean accepted;

    /** Lets the user accept the keys of unknown hosts. Call this before the hosts are contacted. */
    void confirm(KubeOneCluster manifest, Server server, ConsoleContext around) {
        new HostKeysDialogue(around, accepted).run(manifest, server);
    }
}
