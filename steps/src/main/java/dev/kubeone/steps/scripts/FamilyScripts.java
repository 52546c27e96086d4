package dev.kubeone.steps.scripts;

import dev.kubeone.catalog.os.CertificateStore;
import dev.kubeone.catalog.os.FamilyDirectory;
import dev.kubeone.catalog.os.FileTemplate;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.catalog.os.OsFamily;
import dev.kubeone.catalog.os.PackageManager;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts that an OS family prepends to a generic script: its data as variables, its functions, and its script for
 * the step. Each part has a path-like name, such as {@code family/debian/InstallContainerd.sh}.
 */
final class FamilyScripts {
    private static final String FAMILIES = "family/";
    private static final String CHOSEN = "family/chosen-on-host/";
    private static final String DATA = "data";
    private static final String FUNCTIONS = "functions";
    private static final String KEYS = "keys";

    private FamilyScripts() {}

    /** Returns the name of the family's script for a step. */
    static String own(String family, String step) {
        return FAMILIES + family + "/" + step + ".sh";
    }

    /** Returns the names of the parts that precede every script of the family, or none for an unknown family. */
    static List<String> before(String family) {
        var packages = OsCatalog.shipped().families().stream()
                .anyMatch(each -> each.name().equals(family) && each.packages().isPresent());
        return Stream.concat(
                        Stream.of(own(family, DATA), own(family, FUNCTIONS), own(family, KEYS))
                                .filter(ScriptFiles::exists),
                        packages ? Stream.of("packages/signing-key.sh") : Stream.empty())
                .toList();
    }

    /**
     * Returns the name of a script that contains the step for all families. The host selects one by the ID in
     * /etc/os-release.
     */
    static String chosenOnHost(String step) {
        return CHOSEN + step + ".sh";
    }

    /** Whether the name refers to a family script. */
    static boolean has(String name) {
        return name.startsWith(FAMILIES);
    }

    static Optional<String> text(String name) {
        var parts = name.replaceFirst("[.]sh$", "").split("/", 3);
        return name.startsWith(CHOSEN)
                ? Optional.of(choice(OsCatalog.shipped(), parts[2]))
                : text(FamilyDirectory.shipped(parts[1]), parts[2]);
    }

    private static Optional<String> text(FamilyDirectory directory, String script) {
        if (script.equals(DATA)) {
            return directory.exists() ? Optional.of(variables(Optional.of(directory.family()))) : Optional.empty();
        }
        return directory.script(script).map(ScriptFiles::withoutHeader);
    }

    private static String choice(OsCatalog catalog, String step) {
        return variables(Optional.empty()) + "\n"
                + "case $(. /etc/os-release && printf '%s' \"${ID:-}\") in\n"
                + catalog.families().stream()
                        .map(family -> String.join(" | ", family.ids()) + ")\n" + all(family, step) + "\n;;\n")
                        .collect(Collectors.joining())
                + "esac\n";
    }

    private static String all(OsFamily family, String step) {
        var directory = FamilyDirectory.shipped(family.name());
        return Stream.of(DATA, FUNCTIONS, KEYS, step)
                .flatMap(script -> text(directory, script).stream())
                .collect(Collectors.joining("\n"));
    }

    /** All variables are empty if there is no family. */
    private static String variables(Optional<OsFamily> family) {
        var packages = family.flatMap(OsFamily::packages);
        var repositories = packages.map(PackageManager::repositories);
        var certificates = family.map(OsFamily::certificates);
        return String.join(
                "\n",
                text(
                        "KUBERNETES_REPOSITORY_FILE",
                        repositories.map(files -> files.kubernetes().path())),
                text(
                        "CONTAINERD_REPOSITORY_FILE",
                        repositories.map(files -> files.containerd().path())),
                text(
                        "PACKAGE_PROXY_FILE",
                        packages.flatMap(PackageManager::proxy).map(FileTemplate::path)),
                text("CERTIFICATE_FOLDER", certificates.map(CertificateStore::folder)),
                text("CERTIFICATE_SUFFIX", certificates.map(CertificateStore::suffix)),
                words("CERTIFICATE_UPDATE", certificates.map(CertificateStore::update)),
                words("UNITS_OFF", family.map(OsFamily::unitsOff)));
    }

    private static String text(String name, Optional<String> value) {
        return name + "=" + quoted(value.orElse(""));
    }

    private static String words(String name, Optional<List<String>> values) {
        return name + "=("
                + values.orElse(List.of()).stream().map(FamilyScripts::quoted).collect(Collectors.joining(" ")) + ")";
    }

    static String quoted(String value) {
        return "'" + value.replace("'", "'\\''") + "'";
    }
}
