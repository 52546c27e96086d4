package dev.kubeone.model.support;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Redacted files for a support bundle.
 *
 * @param texts by path in the archive
 * @param missing why something could not be collected, by its path
 */
public record SupportFiles(Map<String, String> texts, Map<String, String> missing) {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    public SupportFiles {
        texts = Collections.unmodifiableMap(new TreeMap<>(texts));
        missing = Collections.unmodifiableMap(new TreeMap<>(missing));
    }

    public static SupportFiles of(String path, String text) {
        return new SupportFiles(Map.of(path, text), Map.of());
    }

    public static SupportFiles lacking(String path, String why) {
        return new SupportFiles(Map.of(), Map.of(path, why));
    }

    /** Returns the directory of a host's files. */
    public static String directoryOf(String host) {
        return "hosts/" + host.replaceAll("[^A-Za-z0-9.-]", "-") + "/";
    }

    public SupportFiles and(SupportFiles other) {
        var allTexts = new TreeMap<>(texts);
        var allMissing = new TreeMap<>(missing);
        allTexts.putAll(other.texts);
        allMissing.putAll(other.missing);
        return new SupportFiles(allTexts, allMissing);
    }

    public byte[] packed() {
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            JSON.writeValue(gzip, this);
        } catch (IOException e) {
            throw new UncheckedIOException("in-memory compression failed", e);
        }
        return bytes.toByteArray();
    }

    public static SupportFiles unpacked(byte[] packed) {
        try (var gzip = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            return JSON.readValue(gzip, SupportFiles.class);
        } catch (IOException e) {
            throw new UncheckedIOException("the worker's part of the support bundle is corrupt", e);
        }
    }
}
