package dev.kubeone.manifests.files;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.objects.BadManifestException;
import dev.kubeone.catalog.objects.Documents;
import dev.kubeone.catalog.objects.Documents.Document;
import dev.kubeone.model.secret.FreeValue;
import dev.kubeone.model.secret.SecretHeuristics;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** A Helm values file. Each of its documents is a mapping or empty. */
record ValuesFile(String text) {
    /** Returns why Helm would reject the file. */
    Optional<String> problem() {
        try {
            return Documents.parse(text).stream()
                    .filter(document ->
                            !document.tree().isObject() && !document.tree().isNull())
                    .findFirst()
                    .map(document -> "line " + document.line() + " starts a "
                            + (document.tree().isArray() ? "list" : "scalar"));
        } catch (BadManifestException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the warnings for a valid file, each to follow its name. */
    List<String> warnings() {
        var warnings = new TreeSet<String>();
        Documents.parse(text).stream().map(Document::tree).forEach(tree -> inspect("", tree, warnings));
        return List.copyOf(warnings);
    }

    private void inspect(String key, JsonNode node, TreeSet<String> warnings) {
        if (node.isObject()) {
            node.properties().forEach(field -> inspect(field.getKey(), field.getValue(), warnings));
        } else if (node.isArray()) {
            node.forEach(item -> inspect(key, item, warnings));
        } else if (SecretHeuristics.inKey(key)
                && FreeValue.of(FreeValue.Place.FILE, key, node.asText()).kind() == FreeValue.Kind.REFERENCE
                // Workers resolve references in a file only if it is JSON.
                && !text.startsWith("{")) {
            warnings.add("has a reference under " + key
                    + ", which the chart receives as text. Move it to inline, where it is resolved");
        }
    }
}
