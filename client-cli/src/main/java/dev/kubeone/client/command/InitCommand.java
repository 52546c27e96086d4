package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.InitDialogue;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "init",
        description = {
            "Create a manifest and optional Terraform files for a new cluster.",
            "On a terminal, prompts for missing values. Never overwrites files and does not contact a " + "server."
        },
        footer = {"", "Example:", "  kubeone-client init --provider hetzner --cluster-name demo --terraform demo"})
final class InitCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

    @Option(
            names = "--provider",
            paramLabel = "NAME",
            description = "Cloud provider: aws, azure, digitalocean, gce, hetzner, equinixmetal, openstack, vsphere, "
                    + "none, or any other provider that the manifest supports.")
    private Optional<String> provider;

    @Option(names = "--cluster-name", paramLabel = "NAME", description = "Cluster name. Default: demo.")
    private Optional<String> cluster;

    @Option(
            names = "--kubernetes-version",
            paramLabel = "VERSION",
            description = "Kubernetes version. Default: the newest that machine-controller supports.")
    private Optional<String> version;

    @Option(
            names = "--terraform",
            negatable = true,
            description = "Include the provider's Terraform example, which provisions the hosts.")
    private Optional<Boolean> terraform;

    @Parameters(
            index = "0",
            arity = "0..1",
            defaultValue = ".",
            paramLabel = "DIR",
            description = "Output directory. Default: the current directory.")
    private String folder;

    @Override
    public Integer call() {
        var around = root.around();
        return new InitDialogue(around)
                .run(
                        new InitDialogue.Flags(provider, cluster, version, terraform),
                        around.directory().resolve(folder).normalize());
    }
}
