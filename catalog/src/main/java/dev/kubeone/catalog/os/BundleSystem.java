package dev.kubeone.catalog.os;

import java.util.Optional;

/**
 * An operating system for which a bundle has packages.
 *
 * @param id as in {@code /etc/os-release}
 * @param release what the vendor's repositories call it: the code name for deb packages, otherwise the major version
 * @param format "deb" or "rpm"
 */
public record BundleSystem(String id, String release, String format) {

    /** Returns empty unless the name is like "debian-bookworm" or "rocky-9", and the system has a package manager. */
    public static Optional<BundleSystem> parse(String name) {
        var parts = name.split("-", 2);
        return parts.length < 2
                ? Optional.empty()
                : format(parts[0])
                        .map(format -> new BundleSystem(parts[0], parts[1], format))
                        .filter(system -> system.release.matches(system.deb() ? "[a-z]+" : "[0-9]+"));
    }

    public static Optional<BundleSystem> of(String id, String codename, String version) {
        return parse(id + "-" + codename).or(() -> parse(id + "-" + version.replaceFirst("\\..*", "")));
    }

    private static Optional<String> format(String id) {
        return OsCatalog.shipped().familyOf(id).flatMap(OsFamily::packages).map(PackageManager::format);
    }

    public boolean deb() {
        return format.equals("deb");
    }

    public String name() {
        return id + "-" + release;
    }
}
