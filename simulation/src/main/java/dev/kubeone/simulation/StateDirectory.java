package dev.kubeone.simulation;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.model.stored.StoredJson;
import dev.kubeone.simulation.SimulatedHost.Identity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Stores the simulation's state. Files are replaced atomically. */
final class StateDirectory {
    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(new StoredJson())
            .enable(SerializationFeature.INDENT_OUTPUT)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private static final Pattern UNSAFE = Pattern.compile("[^A-Za-z0-9._-]");

    private final Path root;
    private final Ledgers ledgers = new Ledgers();
    private final ConcurrentMap<String, Identity> identities = new ConcurrentHashMap<>();
    private final ConcurrentMap<Path, Parsed> parsed = new ConcurrentHashMap<>();

    private record Parsed(String text, Object value) {}

    StateDirectory(Path root) {
        this.root = root;
    }

    Ledgers ledgers() {
        return ledgers;
    }

    /** Caches host identities by key. */
    ConcurrentMap<String, Identity> identities() {
        return identities;
    }

    Path host(String key) {
        return root.resolve("hosts").resolve(key);
    }

    Path cluster(String name) {
        return root.resolve("clusters").resolve(safe(name));
    }

    Path faults(String host) {
        return root.resolve("faults").resolve(safe(host) + ".yaml");
    }

    /** The sorted keys of all known hosts. */
    List<String> hostKeys() {
        return names(root.resolve("hosts"));
    }

    /** The keys of the hosts with this display name. */
    List<String> hostsNamed(String name) {
        return identities.entrySet().stream()
                .filter(host -> host.getValue().name().equals(name))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The sorted names in a directory; empty if it does not exist. */
    static List<String> names(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException("list " + directory, e);
        }
    }

    static <T> Optional<T> read(Path file, Class<T> type) {
        return text(file).map(text -> parse(file, text, type));
    }

    /** Like {@link #read}, for an immutable value that is polled. It is parsed again only if its text has changed. */
    <T> Optional<T> reread(Path file, Class<T> type) {
        return text(file)
                .map(text -> parsed.compute(
                        file,
                        (any, last) -> last != null && last.text().equals(text)
                                ? last
                                : new Parsed(text, parse(file, text, type))))
                .map(known -> type.cast(known.value()));
    }

    static <T> T parse(Path file, String text, Class<T> type) {
        try {
            return JSON.readValue(text, type);
        } catch (IOException e) {
            throw new UncheckedIOException("read " + file, e);
        }
    }

    static Optional<String> text(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("read " + file, e);
        }
    }

    /** Removes the files in a directory, if it exists. */
    static void empty(Path directory) {
        for (var name : names(directory)) {
            try {
                Files.deleteIfExists(directory.resolve(name));
            } catch (IOException e) {
                throw new UncheckedIOException("remove " + directory.resolve(name), e);
            }
        }
    }

    /** Calls for the same file must not be concurrent. */
    static void write(Path file, Object value) {
        var fresh = file.resolveSibling("." + file.getFileName() + ".new");
        try {
            Files.createDirectories(file.getParent());
            Files.write(fresh, JSON.writeValueAsBytes(value));
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException("write " + file, e);
        }
    }

    /** Converts a name to a valid file name. */
    static String safe(String name) {
        var safe = UNSAFE.matcher(name).replaceAll("_");
        return safe.startsWith(".") ? "_" + safe : safe;
    }
}
