package dev.kubeone.client.command;

import dev.kubeone.client.compat.Dialect;
import dev.kubeone.client.dialogue.InitDialogue;
import dev.kubeone.client.scaffold.Scaffold;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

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

    @Spec
    private CommandSpec spec;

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

    @Option(names = "--path", paramLabel = "DIR", description = "Output directory, in place of the argument.")
    private Optional<String> path;

    @Option(
            names = {"-i", "--interactive"},
            description = "Prompt for missing values. Default: on a terminal; with kubeone, never.")
    private boolean interactive;

    @Parameters(
            index = "0",
            arity = "0..1",
            defaultValue = ".",
            paramLabel = "DIR",
            description = "Output directory. Default: the current directory.")
    private String folder;

    @Override
    public Integer call() {
        var kubeOne = root.dialect() == Dialect.KUBEONE;
        var prompts = interactive || (!kubeOne && root.around().inputIsTerminal());
        if (path.isPresent() && !folder.equals(".")) {
            throw new ParameterException(spec.commandLine(), "specify the directory with either --path or DIR");
        }
        var name = provider.map(given -> given.replace("vmware-cloud-director", "vmwareCloudDirector"));
        var flags = kubeOne && !prompts
                ? kubeOneDefaults(name.orElse("none"))
                : new InitDialogue.Flags(name, cluster, version, terraform);
        return new InitDialogue(root.around(), prompts)
                .run(
                        flags,
                        root.around().directory().resolve(path.orElse(folder)).normalize());
    }

    /** KubeOne includes the Terraform example by default, and ignores the flag for the provider none. */
    private InitDialogue.Flags kubeOneDefaults(String name) {
        var example = !name.equals("none") && terraform.orElse(Scaffold.offersTerraform(name));
        return new InitDialogue.Flags(Optional.of(name), cluster, version, Optional.of(example));
    }
}
