package dev.kubeone.client.manifest;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Inspects an addon template without rendering it. Only the worker renders templates. */
final class TemplateText {
    private static final Pattern SECRET = Pattern.compile("(?m)^\\s*kind:\\s*[\"']?Secret[\"']?\\s*$");
    private static final Pattern REGISTRY = Pattern.compile("\\{\\{-?\\s*Registry\\s+\"([^\"]*)\"\\s*-?}}");
    private static final Pattern IMAGE = Pattern.compile("(?m)^[\\s-]*image:\\s*[\"']?([^\\s\"'{}]+)[\"']?\\s*$");

    private TemplateText() {}

    static boolean holdsSecret(String text) {
        return SECRET.matcher(text).find();
    }

    /**
     * Returns images that are literal apart from their registry. Images built from template values are omitted.
     *
     * @param registry the registry override, or ""
     */
    static Stream<String> images(String text, String registry) {
        return IMAGE.matcher(written(text, registry)).results().map(image -> image.group(1));
    }

    /** Expands {@code Registry} calls. A quoted call is valid YAML but must still be expanded. */
    static String written(String text, String registry) {
        return REGISTRY.matcher(text).replaceAll(registry.isEmpty() ? "$1" : registry);
    }
}
