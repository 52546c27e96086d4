package dev.kubeone.catalog.os;

import dev.kubeone.catalog.resources.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The directory of an OS family, containing {@code family.yaml} and the family-specific scripts. {@code <Step>.sh} is
 * prepended to the step's generic script, and {@code functions.sh} and {@code keys.sh} to every script of the family.
 */
public final class FamilyDirectory {
    private static final String DIRECTORIES = "/catalog/os/";
    private static final String DATA = "family.yaml";
    private static final List<String> HEADER = List.of("# Purpose:", "# Inputs:", "# Effect:");

    /** The scripts that every family must provide. */
    private static final List<String> SCRIPTS = List.of("InstallContainerd");

    /** The scripts that a family with a package manager must provide. */
    private static final List<String> PACKAGE_SCRIPTS = List.of(
            "ConfigureRepositories",
            "InstallContainerd",
            "FindVersion",
            "InstallKubernetes",
            "PrefetchUpgrade",
            "functions",
            "observe",
            "ResetHost");

    /** The functions that generic scripts call, keyed by the family script that must define them. */
    private static final Map<String, String> FUNCTIONS =
            Map.of("functions", "install_packages", "observe", "held_packages", "ResetHost", "remove_packages");

    private final String name;
    private final Function<String, Optional<String>> files;

    /** @param files returns the content of a file in the directory, or empty if it does not exist */
    FamilyDirectory(String name, Function<String, Optional<String>> files) {
        this.name = name;
        this.files = files;
    }

    /** Returns the family directory on the class path. */
    public static FamilyDirectory shipped(String name) {
        return new FamilyDirectory(name, file -> resource(name + "/" + file));
    }

    public boolean exists() {
        return files.apply(DATA).isPresent();
    }

    /**
     * Returns the family's script for a step, for host observation ("observe"), or for shared functions ("functions").
     */
    public Optional<String> script(String step) {
        return files.apply(step + ".sh");
    }

    /** @throws IllegalStateException if the directory is incomplete, listing everything that is missing */
    public OsFamily family() {
        var read = read();
        var lacks = lacks(read);
        if (!lacks.isEmpty()) {
            throw new IllegalStateException("OS family " + name + " lacks: " + String.join("; ", lacks));
        }
        return read.family();
    }

    /** Lists everything that must be added before the family is supported. */
    public List<String> lacks() {
        return lacks(read());
    }

    private FamilyFile read() {
        return new FamilyFile(name, files.apply(DATA).orElse(""));
    }

    private List<String> lacks(FamilyFile data) {
        var lacks = new ArrayList<>(exists() ? data.problems() : List.of(DATA));
        var scripts = data.hasPackages() ? PACKAGE_SCRIPTS : SCRIPTS;
        scripts.forEach(script -> lacks.addAll(lacksOfScript(script)));
        return lacks;
    }

    private List<String> lacksOfScript(String script) {
        var text = script(script).orElse("");
        if (text.isEmpty()) {
            var function = FUNCTIONS.get(script);
            return List.of(script + ".sh" + (function == null ? "" : " with the function " + function));
        }
        var lacks = new ArrayList<String>();
        HEADER.stream()
                .filter(part -> !text.contains(part))
                .forEach(part -> lacks.add(script + ".sh: the line \"" + part + "\""));
        if (FUNCTIONS.containsKey(script) && !text.contains("\n" + FUNCTIONS.get(script) + "() {")) {
            lacks.add(script + ".sh: the function " + FUNCTIONS.get(script));
        }
        return lacks;
    }

    static Optional<String> resource(String path) {
        return new Resource(FamilyDirectory.class, DIRECTORIES + path).find();
    }
}
