package dev.kubeone.client.command;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.client.text.Table;
import dev.kubeone.manifests.loading.ListedAddon;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists addons with KubeOne's names, columns and JSON document. */
@Command(
        name = "addons",
        description = "List or apply the addons and built-in components of a cluster.",
        subcommands = AddonsApplyCommand.class,
        footer = {"", "Example:", "  kubeone addons list -m kubeone.yaml"})
final class KubeOneAddonsCommand {
    record Addon(String name, String status) {}

    @Command(
            name = "list",
            description = "List addons and built-in components.",
            footer = {"", "Example:", "  kubeone addons list -m kubeone.yaml -o json"})
    int list(@Mixin ManifestOption manifest, @Mixin OutputOption output) {
        var file = manifest.warned(manifest.read());
        var addons = new TreeMap<String, Addon>();
        for (var listed : ListedAddon.of(file)) {
            var name = kubeOneName(listed);
            // An addon and the component that it replaces share one entry.
            addons.merge(
                    name,
                    new Addon(name, listed.state()),
                    (first, second) -> first.status().equals("inactive") ? second : first);
        }
        var table = new Table("Name", "Status");
        addons.values().forEach(addon -> table.row(addon.name(), addon.status()));
        return output.answer(addons, table.lines());
    }

    private static String kubeOneName(ListedAddon addon) {
        return ComponentCatalog.bundled()
                .find(addon.name())
                .filter(component -> addon.source().equals("component"))
                .map(Component::kubeone)
                .orElse(addon.name());
    }
}
