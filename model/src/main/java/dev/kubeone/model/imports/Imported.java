package dev.kubeone.model.imports;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a running cluster has and its manifest lacks. It may contain secrets.
 *
 * @param managed whether KubeOne or a run created the cluster's components, which only its manifest describes
 * @param files the contents by path relative to the manifest
 * @param notes what the manifest cannot express
 */
public record Imported(boolean managed, List<Addition> additions, Map<String, String> files, List<String> notes) {
    private static final JsonMapper JSON = new JsonMapper();

    public Imported {
        additions = List.copyOf(additions);
        files = Collections.unmodifiableMap(new TreeMap<>(files));
        notes = List.copyOf(notes);
    }

    /**
     * A value for a field that the manifest does not set, or items for the end of a list.
     *
     * @param path field names, and indexes of existing list items
     * @param yaml a YAML mapping whose only field is {@code value}
     */
    public record Addition(List<Object> path, String yaml) {
        public Addition {
            path = List.copyOf(path);
        }
    }

    public byte[] json() {
        try {
            return JSON.writeValueAsBytes(this);
        } catch (IOException e) {
            throw new UncheckedIOException("could not write the import as JSON", e);
        }
    }

    public static Imported of(byte[] json) {
        try {
            return JSON.readValue(json, Imported.class);
        } catch (IOException e) {
            throw new UncheckedIOException("could not read the import", e);
        }
    }

    @Override
    public String toString() {
        return additions.size() + " additions and " + files.size() + " files";
    }
}
