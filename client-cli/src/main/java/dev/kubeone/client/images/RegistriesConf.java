package dev.kubeone.client.images;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code [[registry]]} tables of containers-registries.conf(5). Later files take precedence. */
record RegistriesConf(Map<String, JsonNode> byPrefix) {

    /** @param insecure whether its registry uses plain HTTP */
    record Place(String image, boolean insecure) {}

    static RegistriesConf read(ConsoleContext console) {
        var named = console.environment("CONTAINERS_REGISTRIES_CONF");
        var files = named.isEmpty()
                ? List.of(
                        "/etc/containers/registries.conf",
                        console.environment("HOME") + "/.config/containers/registries.conf")
                : List.of(named);
        var tables = new HashMap<String, JsonNode>();
        for (var name : files) {
            var current = Path.of(name);
            try {
                for (var file : withDropIns(current)) {
                    current = file;
                    new TomlMapper()
                            .readTree(file.toFile())
                            .path("registry")
                            .forEach(table -> tables.put(
                                    table.path("prefix")
                                            .asText(table.path("location").asText()),
                                    table));
                }
            } catch (IOException e) {
                throw FailureKind.USAGE.error(
                        "read the registries' settings",
                        current.toString(),
                        FileFault.why(e).lines().map(String::strip).collect(Collectors.joining(" ")),
                        "correct or remove the file",
                        e);
            }
        }
        return new RegistriesConf(tables);
    }

    private static List<Path> withDropIns(Path file) throws IOException {
        var directory = Path.of(file + ".d");
        try (var dropIns = Files.isDirectory(directory) ? Files.list(directory) : Stream.<Path>empty()) {
            return Stream.concat(
                            Stream.of(file),
                            dropIns.filter(each -> each.toString().endsWith(".conf"))
                                    .sorted())
                    .filter(Files::isRegularFile)
                    .toList();
        }
    }

    /** Returns where an image is read: its mirrors, then its location. */
    List<Place> sources(String image) throws IOException {
        var prefix = prefix(image);
        var table = table(image);
        if (table.path("blocked").asBoolean()) {
            throw new IOException("registries.conf blocks " + prefix);
        }
        var rest = image.substring(prefix.startsWith("*.") ? image.indexOf('/') : prefix.length());
        var only = image.contains("@") ? "digest-only" : "tag-only";
        var mirrors = table.path("mirror")
                .valueStream()
                .filter(mirror -> List.of("all", only)
                        .contains(mirror.path("pull-from-mirror")
                                .asText(table.path("mirror-by-digest-only").asBoolean() ? "digest-only" : "all")));
        return Stream.concat(mirrors, Stream.of(table))
                .map(each -> {
                    var moved = each.has("location") ? each.path("location").asText() + rest : image;
                    return new Place(moved, each.path("insecure").asBoolean() || insecure(moved));
                })
                .toList();
    }

    boolean insecure(String image) {
        return table(image).path("insecure").asBoolean();
    }

    private JsonNode table(String image) {
        return byPrefix.getOrDefault(prefix(image), MissingNode.getInstance());
    }

    private String prefix(String image) {
        return byPrefix.keySet().stream()
                .filter(prefix -> image.matches(
                        prefix.startsWith("*.")
                                ? "[^/]*" + Pattern.quote(prefix.substring(1)) + "/.*"
                                : Pattern.quote(prefix) + (prefix.contains("/") ? "([/:@].*)?" : "/.*")))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }
}
