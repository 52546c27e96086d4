package dev.kubeone.steps.os;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.catalog.os.OsFamily;
import dev.kubeone.catalog.os.PackageManager;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The programs that scripts expect on a host. A test compares these lists with the scripts. */
public final class HostPrograms {
    /** Steps use these before they can install packages, so a host must have them. */
    public static final List<String> BASE = words("""
            awk base64 basename bash cat chmod chown comm cp cut date dd df du find findmnt flock getconf getent grep groupadd head
            install ip journalctl ln ls mkdir mktemp modprobe mountpoint mv nsenter od paste pgrep pkill readlink realpath rm rmdir
            sed sha256sum sleep sort ss stat stdbuf swapoff sync sysctl systemctl systemd-run tail tee timeout touch tr umount
            uname useradd wc xargs""");

    /** Minimal images lack some of these. An OS family with a package manager names their packages. tar runs gzip. */
    public static final List<String> INSTALLABLE = words("cmp curl diff gzip openssl tar");

    private HostPrograms() {}

    /** The programs to look for on a host whose family is not known yet. */
    static Stream<String> ofAllFamilies() {
        var own = OsCatalog.shipped().families().stream().flatMap(family -> packages(family).keySet().stream());
        return Stream.of(BASE.stream(), INSTALLABLE.stream(), own)
                .flatMap(names -> names)
                .distinct()
                .sorted();
    }

    /** The package of each missing program that can be installed. */
    public static SortedMap<String, String> toInstall(HostView host) {
        var packages = new TreeMap<>(packages(host.family()));
        packages.keySet().retainAll(OsCheck.OS.of(host).missingPrograms());
        return packages;
    }

    static Optional<Problem> unobtainable(HostView host) {
        if (!host.supported() || host.member()) {
            return Optional.empty();
        }
        var missing = OsCheck.OS.of(host).missingPrograms().stream()
                .filter(name -> BASE.contains(name) || INSTALLABLE.contains(name))
                .filter(name -> !packages(host.family()).containsKey(name))
                .collect(Collectors.joining(", "));
        return missing.isEmpty()
                ? Optional.empty()
                : Problem.of(
                        "required commands are not installed: " + missing,
                        "install the packages that provide them, or use a standard server image");
    }

    private static Map<String, String> packages(OsFamily family) {
        return family.packages().map(PackageManager::programs).orElse(Map.of());
    }

    private static List<String> words(String text) {
        return List.of(text.split("\\s+"));
    }
}
