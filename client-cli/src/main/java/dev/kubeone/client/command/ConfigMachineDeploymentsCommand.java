package dev.kubeone.client.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.client.output.DataWriter;
import dev.kubeone.client.output.OutputFormat;
import dev.kubeone.manifests.machines.MachineDeployments;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "machinedeployments",
        description = {
            "Print dynamicWorkers as MachineDeployment objects.",
            "Prints one cluster.k8s.io/v1alpha1 object per worker set, for review or for kubectl apply; "
                    + "runs apply them automatically. Masked secrets and unresolved references are listed on "
                    + "standard error and must be filled in manually. The text format is YAML. Does not contact any "
                    + "host or cluster."
        },
        footer = {"", "Example:", "  kubeone-client config machinedeployments -m kubeone.yaml -t . >machines.yaml"})
final class ConfigMachineDeploymentsCommand implements Callable<Integer> {
    @ParentCommand
    private ConfigCommand config;

    @Mixin
    private ManifestOption manifest;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() {
        var root = config.root();
        var console = root.console();
        var file = manifest.read(console);

        file.warnings().forEach(warning -> console.err().println("warning: " + warning));
        List<JsonNode> objects = MachineDeployments.of(file.manifest());
        if (objects.isEmpty()) {
            console.err().println("The manifest has no dynamicWorkers, so there is nothing to print.");
        } else {
            console.err().println("These objects are applied automatically by kubeone-client apply.");
        }
        MachineDeployments.withheld(file.manifest())
                .forEach(path -> console.err()
                        .println("warning: " + path
                                + " is a secret or a secret reference; replace it with the actual value"));
        if (output.screen(root).format() == OutputFormat.json) {
            console.out().println(DataWriter.write(objects, OutputFormat.json));
        } else {
            console.out()
                    .print(objects.stream()
                            .map(object -> DataWriter.write(object, OutputFormat.yaml) + "\n")
                            .collect(Collectors.joining("---\n")));
        }
        console.out().flush();
        return 0;
    }
}
