package dev.kubeone.steps.addons.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.components.CloudInput;
import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.manifests.credentials.CredentialCatalog;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks each provider's objects, documentation page and known gaps against the catalog. */
class ProviderPagesTest {
    private static final Path PAGES = Path.of("../docs/reference/providers");
    private static final Path CATALOG = Path.of("../catalog/src/main/resources/catalog/components");
    private static final Pattern PARAMETER = Pattern.compile("\\.Params\\.(\\w+)");
    private static final KubernetesReleases RELEASES = KubernetesReleases.bundled();

    /** Additional test coverage, by provider. */
    private static final Map<String, String> TRIED = Map.of("aws", """

            `AwsDemoE2E` follows [Create a cluster on AWS](../../getting-started/aws.md) against an emulator. The real cloud controller
            manager sets each node's provider ID and zone, creates a Classic Load Balancer for a Service, and deletes it with the Service.
            """, "hetzner", """

            `MachinesE2E` provisions nodes in the lab's emulated Hetzner Cloud. It uses the real machine-controller and a substitute
            for Hetzner's cloud controller manager.
            """);

    static List<String> providers() {
        return ProviderExamples.names();
    }

    @ParameterizedTest
    @MethodSource("providers")
    void itsExampleGivesTheseObjects(String provider) {
        Golden.check(
                "providers/" + provider + ".txt",
                sets(provider, "1.34.4").stream()
                        .map(set -> set.name() + "\n"
                                + set.keys().stream()
                                        .map(key -> "  " + key + "\n")
                                        .collect(Collectors.joining()))
                        .collect(Collectors.joining()));
    }

    @ParameterizedTest
    @MethodSource("providers")
    void pageMatchesCatalog(String provider) throws IOException {
        var page = PAGES.resolve(provider + ".md");
        var text = page(provider);
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(page, text);
        }
        assertThat(page)
                .as("write it with -Dgolden.update=true, then read what it says")
                .hasContent(text);
    }

    @Test
    void whatProvidersLackIsKnown() {
        var lacking = new ArrayList<String>();
        CloudProvider.NAMES.stream()
                .filter(provider -> !provider.equals("none"))
                .forEach(provider -> lacking(provider).forEach(what -> lacking.add(provider + ": " + what)));

        assertThat(lacking)
                .containsExactly(
                        "hetzner: volume snapshots",
                        "kubevirt: a default snapshot class",
                        "equinixmetal: an example",
                        "vmwareCloudDirector: a cloud controller manager",
                        "vmwareCloudDirector: volume snapshots");
    }

    private static List<ObjectSet> sets(String provider, String kubernetes) {
        var manifest = ProviderExamples.manifest(provider, kubernetes, "");
        var names = components(provider).stream().map(Component::name).toList();
        return Example.COMPONENTS.of(manifest, FileBundle.EMPTY).stream()
                .filter(set -> names.contains(set.name()))
                .toList();
    }

    /** Returns the provider-specific components and their dependencies. */
    private static List<Component> components(String provider) {
        var wanted = WantedComponents.of(ProviderExamples.manifest(provider, "1.34.4", ""));
        var own = wanted.stream()
                .filter(component -> component.wanted().startsWith("cloudProvider." + provider + " "))
                .toList();
        return wanted.stream()
                .filter(component -> own.contains(component)
                        || own.stream().anyMatch(each -> each.needs().contains(component.name())))
                .toList();
    }

    private static List<String> lacking(String provider) {
        if (!providers().contains(provider)) {
            return List.of("an example");
        }
        var objects = sets(provider, "1.34.4").stream()
                .flatMap(set -> set.objects().stream())
                .toList();
        var lacking = new ArrayList<String>();
        if (components(provider).stream().noneMatch(each -> each.wanted().endsWith("cloudProvider.external"))) {
            lacking.add("a cloud controller manager");
        }
        if (!isDefault(objects, "StorageClass")) {
            lacking.add("a default storage class");
        }
        if (components(provider).stream().noneMatch(each -> each.name().equals("csi-external-snapshotter"))) {
            lacking.add("volume snapshots");
        } else if (!isDefault(objects, "VolumeSnapshotClass")) {
            lacking.add("a default snapshot class");
        }
        return lacking;
    }

    private static boolean isDefault(List<KubeObject> objects, String kind) {
        return objects.stream()
                .filter(object -> object.kind().equals(kind))
                .anyMatch(object ->
                        object.tree().at("/metadata/annotations").toString().contains("is-default-class\":\"true\""));
    }

    private static String page(String provider) throws IOException {
        var components = components(provider);
        var text = new StringBuilder("# Provider " + provider + "\n\n");
        text.append("<!-- Generated by ProviderPagesTest from the catalog. Do not edit. -->\n\n");
        text.append(
                "The [example manifest](../../examples/providers/" + provider + ".yaml) deploys these components:\n\n");
        text.append("| Component | Provides | Enabled by |\n|---|---|---|\n");
        for (var component : components) {
            text.append("| `" + component.name() + "` | " + component.gives() + " | "
                    + (component.wanted().startsWith("addons")
                            ? "the storage driver"
                            : "`"
                                    + component
                                            .wanted()
                                            .replace(" and ", "` and `")
                                            .replace("`not ", "not `") + "`")
                    + " |\n");
        }
        for (var component : components) {
            text.append(notes(component));
        }
        text.append(lacking(provider).stream()
                .map(what -> "Not available: " + what + ".\n")
                .collect(Collectors.joining("", lacking(provider).isEmpty() ? "" : "\n", "")));
        text.append("\n## Credentials\n\n" + credentials(provider) + "\n");
        components.stream()
                .filter(component -> !component.reads().isEmpty())
                .forEach(component -> text.append("- `" + component.name() + "` reads "
                        + component.reads().stream()
                                .map(ProviderPagesTest::named)
                                .collect(Collectors.joining(", "))
                        + "\n"));
        text.append("\nIf one of these values changes, the next `apply` restarts the pods that read it. See"
                + " [credentials](../../guides/credentials.md).\n");
        text.append(parameters(components, provider));
        text.append("\n## Images\n\n| Image | Kubernetes |\n|---|---|\n" + images(components));
        text.append(
                "\n## Test coverage\n\nThe build renders the example and checks its objects for unknown fields. These components have not been tested on the\nreal provider.\n"
                        + TRIED.getOrDefault(provider, ""));
        return text.toString();
    }

    /** Returns the header comment of the component's {@code component.yaml}. */
    private static String notes(Component component) throws IOException {
        try (var lines = Files.lines(CATALOG.resolve(component.name()).resolve("component.yaml"))) {
            return lines.takeWhile(line -> line.startsWith("# "))
                    .map(line -> line.substring(2))
                    .collect(Collectors.joining(" "))
                    .transform(note -> note.isEmpty() ? "" : "\n`" + component.name() + "`: " + note + "\n");
        }
    }

    private static String named(CloudInput input) {
        return input == CloudInput.credentials ? "the credentials" : "`cloudProvider." + input + "`";
    }

    private static String credentials(String provider) {
        var needs = CredentialCatalog.bundled().needs(provider).orElseThrow();
        var oneOf = needs.oneOf().stream().map(ProviderPagesTest::variables).collect(Collectors.joining("; or "));
        return Stream.of(variables(needs.required()), oneOf, optional(needs.optional()))
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining("; "))
                + "\n";
    }

    private static String optional(List<String> names) {
        return names.isEmpty() ? "" : "optional " + variables(names);
    }

    private static String variables(List<String> names) {
        return names.stream()
                .map(name -> "`" + name.replace("|", "` or `") + "`")
                .collect(Collectors.joining(", "));
    }

    private static String parameters(List<Component> components, String provider) {
        var ofOthers = providers().stream()
                .filter(name -> !name.equals(provider))
                .map(name -> name + ".yaml")
                .collect(Collectors.toSet());
        var rows = new StringBuilder();
        for (var component : components) {
            var names = new TreeSet<String>();
            component.manifests().forEach((file, template) -> {
                if (!ofOthers.contains(file)) {
                    PARAMETER.matcher(template).results().forEach(found -> names.add("`" + found.group(1) + "`"));
                }
            });
            if (!names.isEmpty()) {
                rows.append("- `" + component.name() + "`: " + String.join(", ", names) + "\n");
            }
        }
        return rows.isEmpty()
                ? ""
                : "\n## Parameters\n\nSet these in `addons.addons[].params` under the component's name. To choose the default classes yourself, set\n`DEFAULT_CLASS: \"false\"`.\n\n"
                        + rows;
    }

    private static String images(List<Component> components) {
        var images = new TreeSet<String>();
        var releases = RELEASES.releases();
        for (var component : components) {
            for (var name : component.images(releases.get(0).newest(), "").keySet()) {
                releases.stream()
                        .collect(Collectors.groupingBy(release ->
                                component.images(release.newest(), "").get(name)))
                        .forEach((image, used) -> images.add("| `" + image + "` | "
                                + (used.size() == releases.size()
                                        ? "all"
                                        : used.stream()
                                                .map(release -> release.minor())
                                                .collect(Collectors.joining(", ")))
                                + " |\n"));
            }
        }
        return String.join("", images);
    }
}
