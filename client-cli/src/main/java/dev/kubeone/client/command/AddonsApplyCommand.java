package dev.kubeone.client.command;

import dev.kubeone.client.follow.InteractiveRun;
import dev.kubeone.client.follow.Screen;
import dev.kubeone.client.server.Server;
import dev.kubeone.manifests.loading.ListedAddon;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.AddonScope;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.RunKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "apply",
        description = {
            "Apply the addons, built-in components and Helm releases of a running cluster.",
            "Like reconcile --fix addons, except that other drift is only printed and does not change the exit code."
        },
        footer = {"", "Example:", "  kubeone-client addons apply -m kubeone.yaml --name ingress"})
final class AddonsApplyCommand extends StartRunCommand {
    @Option(
            names = "--name",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Apply only these components or Helm releases. The name of an addon selects the whole addons directory.")
    private List<String> names = new ArrayList<>();

    @Mixin
    private AcceptLossOption losses;

    private List<String> subjects = List.of();

    AddonsApplyCommand() {
        super(RunKind.RECONCILE);
    }

    @Override
    ManifestFile load(ManifestOption option) {
        var file = super.load(option);
        subjects = names.stream()
                .flatMap(name -> subjects(file, name).stream())
                .distinct()
                .toList();
        return file;
    }

    private static List<String> subjects(ManifestFile file, String name) {
        if (file.manifest().helmReleases().stream()
                .anyMatch(release -> release.releaseName().equals(name))) {
            return List.of(name);
        }
        if (ListedAddon.of(file).stream()
                .anyMatch(addon -> addon.name().equals(name) && !addon.source().equals("component"))) {
            return AddonScope.DIRECTORY;
        }
        return WantedComponents.of(file.manifest()).stream()
                .filter(component -> component.isCalled(name))
                .findFirst()
                .map(component -> List.of(component.name()))
                .orElseThrow(() -> FailureKind.USAGE.error(
                        "select the addons",
                        "",
                        "the manifest has no addon, component or Helm release named " + name,
                        "list them with: kubeone-client addons list"));
    }

    @Override
    RunOptions options() {
        var options = losses.addTo(RunOptions.of(new RunKind.ReconcileOptions(Set.of(DriftKind.addons))));
        return subjects.isEmpty() ? options : options.and(new AddonScope(subjects));
    }

    @Override
    int carryOut(InteractiveRun run, Screen screen, ManifestFile sealed, Server server) {
        var code = run.run(sealed, server);
        return code == FailureKind.DRIFT.exitCode() ? 0 : code;
    }
}
