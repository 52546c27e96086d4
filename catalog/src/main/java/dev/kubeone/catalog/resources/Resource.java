package dev.kubeone.catalog.resources;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Properties;

/** A bundled file. One that is missing or malformed is a defect of the build. */
public record Resource(Class<?> neighbor, String path) {
    public interface Parser<T> {
        T parse(String text) throws IOException;
    }

    public Optional<String> find() {
        try (var stream = neighbor.getResourceAsStream(path)) {
            return stream == null
                    ? Optional.empty()
                    : Optional.of(new String(stream.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("could not read " + path, e);
        }
    }

    public String text() {
        return find().orElseThrow(() -> new IllegalStateException(path + " is missing from this build"));
    }

    public <T> T read(Parser<T> parser) {
        try {
            return parser.parse(text());
        } catch (IOException e) {
            throw new UncheckedIOException("could not read " + path, e);
        }
    }

    public Properties properties() {
        return read(text -> {
            var all = new Properties();
            all.load(new StringReader(text));
            return all;
        });
    }
}
