package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.KubeconfigDialogue;
import dev.kubeone.client.dialogue.Screen;
import dev.kubeone.client.manifest.ManifestSource;
import dev.kubeone.client.output.OutputFormat;
import dev.kubeone.client.run.Kubeconfigs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.terraform.TerraformSource;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "kubeconfig",
        description = {
            "Download the admin kubeconfig of a cluster.",
            "The kubeconfig grants full administrative access. It is encrypted for this process in "
                    + "transit and is never stored in readable form in a workflow history."
        },
        footer = {"", "Example:", "  kubeone-client kubeconfig prod -o prod.kubeconfig"})
final class KubeconfigCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

    @Mixin
    private HostKeysOption hostKeys;

    @ArgGroup(multiplicity = "1")
    private Which which;

    @Option(
            names = {"-o", "--output-file"},
            defaultValue = "",
            paramLabel = "FILE",
            description = "Write to this file with mode 0600. Default: standard output.")
    private String file;

    @Option(
            names = {"-t", "--tfjson", "--terraform"},
            defaultValue = "",
            paramLabel = "SOURCE",
            description = "Terraform or OpenTofu output to merge into the manifest given by -m.")
    private String terraform;

    /** Selects the cluster by name or by manifest. */
    static final class Which {
        @Parameters(
                index = "0",
                paramLabel = "CLUSTER",
                description = "Cluster name. Uses the hosts from its latest run.")
        private String cluster;

        @Option(
                names = {"-m", "--manifest"},
                paramLabel = "FILE",
                description = "Path to the manifest. Use this if the server has no run for the cluster.")
        private String manifest;
    }

    @Override
    public Integer call() {
        var directory = root.around().directory();
        var loaded = which.manifest == null
                ? null
                : ManifestSource.of(which.manifest, directory)
                        .over(TerraformSource.read(terraform, root.around()))
                        .load()
                        .manifest();
        var name = which.cluster == null ? "" : ClusterName.checked(which.cluster);
        try (var server = root.servers().open(root.flags(), Purpose.WORK)) {
            var manifest = loaded == null ? new Kubeconfigs(server).manifestOf(name) : loaded;
            hostKeys.confirm(manifest, server, root.around());
            return new KubeconfigDialogue(new Screen(root.around(), root.ink(), OutputFormat.text))
                    .run(manifest, file, server);
        }
    }
}
