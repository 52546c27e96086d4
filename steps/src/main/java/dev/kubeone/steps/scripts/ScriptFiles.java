package dev.kubeone.steps.scripts;

import dev.kubeone.catalog.resources.Resource;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Collectors;

/** Reads scripts and templates from the packages of this module and from the OS families of the catalog. */
public final class ScriptFiles {
    static final String ROOT = "dev/kubeone/steps/";

    private static final ConcurrentMap<String, Optional<String>> CACHE = new ConcurrentHashMap<>();

    private ScriptFiles() {}

    /** Returns a file's text without its header. */
    public static String text(String path) {
        return read(path).orElseThrow(() -> new IllegalStateException("no resource " + ROOT + path));
    }

    static boolean exists(String path) {
        return read(path).isPresent();
    }

    private static Optional<String> read(String path) {
        return CACHE.computeIfAbsent(
                path, name -> FamilyScripts.has(name) ? FamilyScripts.text(name) : load("/" + ROOT + name));
    }

    private static Optional<String> load(String path) {
        return new Resource(ScriptFiles.class, path).find().map(ScriptFiles::withoutHeader);
    }

    /** Strips the leading comments, which are not needed in the job records on hosts. */
    static String withoutHeader(String script) {
        return Arrays.stream(script.split("\n", -1))
                .dropWhile(line -> line.startsWith("#"))
                .collect(Collectors.joining("\n"));
    }
}
