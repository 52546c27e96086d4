package dev.kubeone.client.command;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The flag that limits a list of images to the cloud controllers and storage drivers of some providers. */
final class ProviderOption {
    private static final String FIELD = "cloudProvider.";

    @Option(
            names = "--provider",
            split = ",",
            paramLabel = "NAME",
            description = "Omit the cloud controllers and storage drivers of all other providers.")
    private List<String> providers = new ArrayList<>();

    /**
     * Returns the test for an image in any registry.
     *
     * @throws OperatorException of kind USAGE if a provider is unknown
     */
    Predicate<String> keeps() {
        if (providers.isEmpty()) {
            return image -> true;
        }
        var components = ComponentCatalog.bundled().components();
        var known = Stream.concat(
                        Stream.of("none"), components.stream().flatMap(component -> provider(component).stream()))
                .distinct()
                .sorted()
                .toList();
        providers.stream().filter(name -> !known.contains(name)).findFirst().ifPresent(name -> {
            throw FailureKind.USAGE.error(
                    "read --provider", "", name + " is not a provider", "use one of " + String.join(", ", known));
        });
        var kept = tags(components.stream()
                .filter(component ->
                        provider(component).map(providers::contains).orElse(true)));
        var all = tags(components.stream());
        return image -> kept.contains(tag(image)) || !all.contains(tag(image));
    }

    private static Optional<String> provider(Component component) {
        return Optional.of(component.conditions().get(0).field())
                .filter(field -> field.startsWith(FIELD))
                .map(field -> field.substring(FIELD.length()));
    }

    private static Set<String> tags(Stream<Component> components) {
        return components
                .flatMap(component -> KubernetesReleases.bundled().releases().stream()
                        .flatMap(release -> component.images(release.newest(), "").values().stream()))
                .map(ProviderOption::tag)
                .collect(Collectors.toSet());
    }

    private static String tag(String image) {
        return image.substring(image.lastIndexOf('/') + 1);
    }
}
