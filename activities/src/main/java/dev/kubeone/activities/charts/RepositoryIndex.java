package dev.kubeone.activities.charts;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;

/** Finds a chart in the {@code index.yaml} of a repository. */
final class RepositoryIndex {
    private RepositoryIndex() {}

    /** Returns the URL of the chart's archive, which can be on another server or in a registry. */
    static URI locate(ChartRequests requests, URI repository, String chart) throws IOException, ChartException {
        var index = resolve(repository, ChartRequests.url("index.yaml"));
        Map<String, String> urls;
        try {
            urls = urls(requests.file(index, "*/*"), chart);
        } catch (JsonProcessingException e) {
            throw ChartException.wrong(ChartRequests.shown(index) + " is not a valid repository index");
        }
        if (urls.isEmpty()) {
            throw ChartException.wrong(ChartRequests.shown(index) + " does not list the chart " + chart);
        }
        return resolve(repository, ChartRequests.url(Objects.requireNonNull(urls.get(requests.select(urls.keySet())))));
    }

    /** As in Helm, a relative URL gets the query of the repository, which may be a signature. */
    private static URI resolve(URI repository, URI file) throws ChartException {
        if (file.isAbsolute()) {
            return file;
        }
        var resolved = ChartRequests.url(repository.toString().replaceFirst("/*([?#].*)?$", "/"))
                .resolve(file);
        return repository.getRawQuery() == null || file.getRawQuery() != null
                ? resolved
                : ChartRequests.url(resolved + "?" + repository.getRawQuery());
    }

    /** The chart's URLs by version. The index is streamed, because a tree of a large one takes hundreds of megabytes. */
    private static Map<String, String> urls(byte[] index, String chart) throws IOException {
        var urls = new LinkedHashMap<String, String>();
        try (var parser = parser(index)) {
            if (parser.nextToken() == JsonToken.START_OBJECT
                    && enter(parser, "entries") == JsonToken.START_OBJECT
                    && enter(parser, chart) == JsonToken.START_ARRAY) {
                while (parser.nextToken() == JsonToken.START_OBJECT) {
                    read(parser, urls);
                }
            }
        }
        return urls;
    }

    /** An index may be JSON, whose tabs and escapes the YAML parser rejects. */
    private static JsonParser parser(byte[] index) throws IOException {
        if (new String(index, 0, Math.min(index.length, 64), StandardCharsets.UTF_8).matches("(?s)\\s*\\{\\s*\".*")) {
            return new JsonFactory().createParser(index);
        }
        var options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        return YAMLFactory.builder().loaderOptions(options).build().createParser(index);
    }

    /** Advances to the value of a field of the current object. Returns null if there is none. */
    private static @Nullable JsonToken enter(JsonParser parser, String field) throws IOException {
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            var found = parser.currentName().equals(field);
            var value = parser.nextToken();
            if (found) {
                return value;
            }
            parser.skipChildren();
        }
        return null;
    }

    private static void read(JsonParser parser, Map<String, String> urls) throws IOException {
        var version = "";
        var found = new ArrayList<String>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            var field = parser.currentName();
            var value = parser.nextToken();
            if (field.equals("version") && value.isScalarValue()) {
                version = parser.getText();
            } else if (field.equals("urls") && value == JsonToken.START_ARRAY) {
                while (parser.nextToken() == JsonToken.VALUE_STRING) {
                    found.add(parser.getText());
                }
            } else {
                parser.skipChildren();
            }
        }
        if (!version.isEmpty() && !found.isEmpty()) {
            urls.putIfAbsent(version, found.get(0));
        }
    }
}
