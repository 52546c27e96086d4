package dev.kubeone.simulation;

import dev.kubeone.steps.render.Yaml;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a simulated host has received from bundles. */
record BundleStock(Set<String> packages, Map<String, String> images) {
    static final String MARKER = "/var/lib/kubeone-bundle/README";

    BundleStock() {
        this(new TreeSet<>(), new TreeMap<>());
    }

    void pushPackages(LedgerEntry entry) {
        packages.addAll(words(entry, "PACKAGES"));
    }

    void pushImages(LedgerEntry entry) {
        for (var image : Yaml.read(entry.variable("INDEX")).path("manifests")) {
            images.put(
                    image.at("/annotations/io.containerd.image.name").asText(),
                    image.path("digest").asText());
        }
    }

    void prune(LedgerEntry entry) {
        packages.removeAll(words(entry, "PACKAGES"));
        images.keySet().removeAll(words(entry, "IMAGES"));
    }

    void clear() {
        packages.clear();
        images.clear();
    }

    boolean isEmpty() {
        return packages.isEmpty() && images.isEmpty();
    }

    /** The output of {@code read-stock.sh}. */
    String report(boolean runtime) {
        var lines = new ArrayList<String>();
        packages.forEach(name -> lines.add("package " + name));
        if (!packages.isEmpty()) {
            lines.add("indexed");
        }
        if (runtime) {
            lines.add("runtime");
            images.forEach((name, digest) -> lines.add("image " + name + " " + digest));
        }
        return String.join("\n", lines);
    }

    private static Set<String> words(LedgerEntry entry, String variable) {
        return Stream.of(entry.variable(variable).split(" "))
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toSet());
    }
}
