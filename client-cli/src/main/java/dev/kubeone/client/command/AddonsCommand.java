package dev.kubeone.client.command;

import dev.kubeone.client.text.Table;
import dev.kubeone.manifests.loading.ListedAddon;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

@Command(
        name = "addons",
        description = "List or apply the addons and built-in components of a cluster.",
        subcommands = AddonsApplyCommand.class,
        footer = {"", "Example:", "  kubeone-client addons list -m kubeone.yaml"})
final class AddonsCommand implements Runnable {
    @ParentCommand
    private RootCommand root;

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing subcommand: expected apply or list");
    }

    @Command(
            name = "list",
            description = {
                "List addons and built-in components.",
                "Shows the source, version and desired state of each, and the field that determines the "
                        + "state. Does not contact any host; use plan to compare with the cluster."
            },
            footer = {"", "Example:", "  kubeone-client addons list -m kubeone.yaml"})
    int list(@Mixin ManifestOption manifest, @Mixin OutputOption output) {
        var file = manifest.read(root.console());
        file.warnings().forEach(warning -> root.console().err().println("warning: " + warning));
        var addons = ListedAddon.of(file);
        var table = new Table("NAME", "STATE", "VERSION", "SOURCE", "WHY");
        addons.forEach(each -> table.row(each.name(), each.state(), each.version(), each.source(), each.why()));
        output.screen(root).answer(addons, table.lines());
        return 0;
    }
}
