package dev.kubeone.client.command;

import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "recover",
        description = {
            "Rebuild etcd from one member after it has lost quorum.",
            "Chooses the reachable member with the newest data, prompts for the cluster name, stops the other "
                    + "members permanently and keeps their data. Refused while etcd has quorum. Run apply afterward "
                    + "to join the other control planes."
        },
        footer = {"", "Example:", "  kubeone-client etcd recover -m kubeone.yaml"})
final class EtcdRecoverCommand extends OneOffCommand {

    @Option(
            names = "--from",
            paramLabel = "HOST",
            description = "Control plane to recover from. Default: the one with the newest data.")
    private String from = "";

    EtcdRecoverCommand() {
        super(RunKind.RECOVER);
    }

    @Override
    RunOptions options() {
        return RunOptions.of(new RunKind.RecoverOptions(from, now()));
    }
}
