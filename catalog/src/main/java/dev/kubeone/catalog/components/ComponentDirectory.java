package dev.kubeone.catalog.components;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Loads the component directories. An invalid directory indicates a broken build. */
final class ComponentDirectory {
    private static final String ROOT = "catalog/components/";

    /** Lists the directories, because directories in a JAR cannot be enumerated. */
    private static final String INDEX = ROOT + "index.txt";

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private ComponentDirectory() {}

    /** The content of {@code component.yaml}. {@code manifests} lists files in the same directory. */
    private record Description(
            String name,
            String kubeone,
            String title,
            String gives,
            String wanted,
            List<String> after,
            List<String> needs,
            List<CloudInput> reads,
            boolean enforcesNetworkPolicies,
            List<String> amd64Flags,
            String namespace,
            List<String> ready,
            Map<String, VersionedImage> images,
            List<String> manifests,
            Upstream upstream) {
        @SuppressWarnings("UnusedMethod") // Jackson calls it
        Description {
            kubeone = kubeone == null ? name : kubeone;
            after = after == null ? List.of() : after;
            needs = needs == null ? List.of() : needs;
            reads = reads == null ? List.of() : reads;
            amd64Flags = amd64Flags == null ? List.of() : amd64Flags;
        }
    }

    static List<Component> all() {
        try {
            var names = new TreeSet<String>();
            for (var index :
                    Collections.list(ComponentDirectory.class.getClassLoader().getResources(INDEX))) {
                lines(index).forEach(names::add);
            }
            return ordered(names.stream().map(ComponentDirectory::read).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(INDEX + " cannot be read", e);
        }
    }

    /** Sorts components by their dependencies, then by name. */
    private static List<Component> ordered(List<Component> components) {
        var ordered = new LinkedHashMap<String, Component>();
        while (ordered.size() < components.size()) {
            var next = components.stream()
                    .filter(each -> !ordered.containsKey(each.name()))
                    .filter(each -> ordered.keySet().containsAll(each.after()))
                    .filter(each -> ordered.keySet().containsAll(each.needs()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("components have circular or missing dependencies: "
                            + missing(components, ordered.keySet())));
            ordered.put(next.name(), next);
        }
        return List.copyOf(ordered.values());
    }

    private static List<String> missing(List<Component> components, Set<String> ordered) {
        return components.stream()
                .map(Component::name)
                .filter(name -> !ordered.contains(name))
                .toList();
    }

    private static Component read(String name) {
        var directory = ROOT + name + "/";
        try {
            var description = YAML.readValue(text(directory + "component.yaml"), Description.class);
            require(
                    name.equals(description.name()),
                    directory + "component.yaml has a name that does not match its directory");
            return new Component(
                    name,
                    description.kubeone(),
                    description.title(),
                    description.gives(),
                    description.wanted(),
                    description.after(),
                    description.needs(),
                    description.reads(),
                    description.enforcesNetworkPolicies(),
                    description.amd64Flags(),
                    description.namespace(),
                    description.ready(),
                    description.images(),
                    manifests(directory, description.manifests()),
                    Objects.requireNonNull(description.upstream(), "the field upstream is missing"));
        } catch (IOException | NullPointerException e) {
            throw new IllegalStateException(
                    directory + "component.yaml cannot be read or is missing required fields", e);
        }
    }

    private static Map<String, String> manifests(String directory, List<String> names) {
        var texts = new TreeMap<String, String>();
        names.forEach(name -> texts.put(name, text(directory + name)));
        return texts;
    }

    private static String text(String resource) {
        try (var stream = ComponentDirectory.class.getClassLoader().getResourceAsStream(resource)) {
            require(stream != null, resource + " is missing from this build");
            return text(stream);
        } catch (IOException e) {
            throw new UncheckedIOException(resource + " cannot be read", e);
        }
    }

    private static Stream<String> lines(URL index) throws IOException {
        try (var stream = index.openStream()) {
            return text(stream).lines().map(String::strip).filter(line -> !line.isEmpty());
        }
    }

    private static String text(InputStream stream) throws IOException {
        return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
