package dev.kubeone.client.command;

import dev.kubeone.client.text.Table;
import dev.kubeone.manifests.loading.ListedAddon;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "addons",
        description = "List or apply the addons and built-in components of a cluster.",
        subcommands = AddonsApplyCommand.class,
        footer = {"", "Example:", "  kubeone-client addons list -m kubeone.yaml"})
final class AddonsCommand extends GroupCommand {

    @Command(
            name = "list",
            description = {
                "List addons and built-in components.",
                "Shows the source, version and desired state of each, and the field that determines the "
                        + "state. Does not contact any host; use plan to compare with the cluster."
            },
            footer = {"", "Example:", "  kubeone-client addons list -m kubeone.yaml"})
    int list(@Mixin ManifestOption manifest, @Mixin OutputOption output) {
        var file = manifest.warned(manifest.read());
        var addons = ListedAddon.of(file);
        var table = new Table("NAME", "STATE", "VERSION", "SOURCE", "WHY");
        addons.forEach(each -> table.row(each.name(), each.state(), each.version(), each.source(), each.why()));
        return output.answer(addons, table.lines());
    }
}
