package dev.kubeone.client.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.client.output.DataWriter;
import dev.kubeone.client.output.OutputFormat;
import dev.kubeone.manifests.machines.MachineObjects;
import dev.kubeone.manifests.reference.ManifestSchema;
import dev.kubeone.manifests.writing.ManifestWriter;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "config",
        description = {"Generate, import, inspect, compare and migrate manifests.", "Only import contacts a host."},
        footer = {"", "Example:", "  kubeone-client config print > kubeone.yaml"},
        subcommands = {
            ConfigPrintCommand.class,
            ConfigImportCommand.class,
            ConfigMigrateCommand.class,
            ConfigDiffCommand.class,
            ConfigImagesCommand.class,
        })
final class ConfigCommand extends GroupCommand {

    @Override
    List<String> order() {
        return List.of("print", "schema", "import", "migrate", "dump", "diff", "images", "machinedeployments");
    }

    @Command(
            name = "schema",
            description = {
                "Print the JSON Schema of the manifest.",
                "To enable completion and validation in editors that use the YAML language server, start the "
                        + "manifest with this line:",
                "  # yaml-language-server: $schema=kubeone.schema.json"
            },
            footer = {"", "Example:", "  kubeone-client config schema > kubeone.schema.json"})
    int schema() {
        console().out().print(ManifestSchema.text());
        return 0;
    }

    @Command(
            name = "dump",
            description = {
                "Print the effective manifest.",
                "The output is migrated and has defaults applied, absolute paths and masked secrets. It is "
                        + "deterministic, and the text format is YAML. Does not contact any host."
            },
            footer = {"", "Example:", "  kubeone-client config dump -m kubeone.yaml"})
    int dump(@Mixin ManifestOption manifest, @Mixin OutputOption output) {
        var file = manifest.warned(manifest.read());
        var text = output.screen().format() == OutputFormat.json
                ? ManifestWriter.json(file.manifest())
                : ManifestWriter.yaml(file.manifest());
        console().out().print(text);
        console().out().flush();
        return 0;
    }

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
    int machineDeployments(@Mixin ManifestOption manifest, @Mixin OutputOption output) {
        var file = manifest.warned(manifest.read());
        List<JsonNode> objects = MachineObjects.of(file.manifest());
        if (objects.isEmpty()) {
            notice("The manifest has no dynamicWorkers, so there is nothing to print.");
        } else {
            notice("These objects are applied automatically by kubeone-client apply.");
        }
        MachineObjects.withheld(file.manifest())
                .forEach(path -> warn(path + " is a secret or a secret reference; replace it with the actual value"));
        if (output.screen().format() == OutputFormat.json) {
            console().out().println(DataWriter.write(objects, OutputFormat.json));
        } else {
            console()
                    .out()
                    .print(objects.stream()
                            .map(object -> DataWriter.write(object, OutputFormat.yaml) + "\n")
                            .collect(Collectors.joining("---\n")));
        }
        console().out().flush();
        return 0;
    }
}
