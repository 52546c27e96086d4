package dev.kubeone.manifests.loading;

import dev.kubeone.manifests.gotemplate.CheckedTemplate;
import dev.kubeone.manifests.gotemplate.TemplateDiagnostic;
import dev.kubeone.manifests.reading.ManifestProblem;
import dev.kubeone.manifests.reading.ReadResult;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.templates.AddonNames;
import dev.kubeone.manifests.templates.UserAddon;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestPaths;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Validates the names and templates of addons. Only validation uses it, so that a broken addon does not prevent commands
 * that do not apply addons.
 */
final class AddonsCheck {
    private final Path manifestDirectory;
    private final Map<String, String> credentials;
    private final List<ManifestProblem> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /** @param manifestDirectory the absolute path of the manifest's directory */
    AddonsCheck(Path manifestDirectory, Map<String, String> credentials) {
        this.manifestDirectory = manifestDirectory;
        this.credentials = credentials;
    }

    /** Checks an otherwise valid manifest. Reports its fields to the diagnostics, and collects those of other files. */
    void check(KubeOneCluster manifest, Diagnostics diagnostics) {
        var addons = manifest.addons();
        if (!addons.enable() || (addons.path().isEmpty() && addons.addons().isEmpty())) {
            return;
        }
        var directory = ManifestPaths.resolve(addons.path(), manifestDirectory);
        var texts = addons.path().isEmpty() ? Map.<String, String>of() : AddonFiles.texts(directory);
        var directories = addons.path().isEmpty() ? Set.<String>of() : AddonsBundle.directories(directory);
        AddonNames.unknown(addons, directories)
                .forEach(each ->
                        diagnostics.problem("addons.addons[" + each.index() + "].name", each.why(), each.hint()));
        UserAddon.leftOut(manifest, texts)
                .forEach(name -> diagnostics.warning(
                        "addons.path",
                        "the directory " + name + " is ignored because it replaces a component that is not enabled"));
        UserAddon.of(manifest, texts)
                .forEach(addon -> missingSecret(manifest, addon)
                        .ifPresent(warning -> diagnostics.warning("addons.path", warning)));
        new AddonTemplates(manifest, texts, credentials)
                .files()
                .forEach((path, checked) ->
                        collect(Path.of(addons.path(), path).normalize().toString(), checked));
    }

    /** KubeOne creates these Secrets itself. Here they belong to the component that the addon replaces. */
    private static Optional<String> missingSecret(KubeOneCluster manifest, UserAddon addon) {
        var text = String.join("\n", addon.files().values());
        if (addon.name().equals("ccm-aws")
                && text.contains("secretName: cloud-config")
                && manifest.cloudProvider().cloudConfig().isEmpty()) {
            return Optional.of(
                    "ccm-aws mounts the Secret cloud-config, which is created only if cloudProvider.cloudConfig is set");
        }
        return addon.name().equals("ccm-vsphere") && !text.contains("vsphere-ccm-credentials")
                ? Optional.of(
                        "ccm-vsphere replaces the component that creates the Secret vsphere-ccm-credentials. If the cloud configuration names that Secret, add it to the addon")
                : Optional.empty();
    }

    private void collect(String file, CheckedTemplate checked) {
        checked.problems().forEach(diagnostic -> problems.add(problem(file, diagnostic)));
        checked.warnings()
                .forEach(diagnostic -> warnings.add(problem(file, diagnostic).text()));
    }

    private static ManifestProblem problem(String file, TemplateDiagnostic diagnostic) {
        return new ManifestProblem(
                file, diagnostic.line(), diagnostic.column(), "", diagnostic.message(), diagnostic.hint());
    }

    /** Returns the result with the collected diagnostics added. */
    ReadResult addedTo(ReadResult reading) {
        return reading.withDiagnostics(
                Stream.concat(reading.problems().stream(), problems.stream()).toList(),
                Stream.concat(reading.warnings().stream(), warnings.stream()).toList());
    }
}
