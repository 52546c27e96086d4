package dev.kubeone.catalog.os;

import java.util.List;
import java.util.Optional;

/**
 * A family of operating systems that are configured the same way.
 *
 * @param name the family name, which is also its directory name
 * @param tested the releases on which tests have run, as "ID VERSION_ID" of /etc/os-release
 * @param method the default installation method for the Kubernetes binaries
 * @param binDir the installation directory for release binaries
 * @param packages the package manager; if there is none, the operating system provides containerd
 * @param certificates the CA trust store
 * @param unitsOff systemd units that interfere with a node, such as firewalls and services that reconfigure the network
 */
public record OsFamily(
        String name,
        List<OsName> systems,
        List<String> tested,
        Method method,
        String binDir,
        Optional<PackageManager> packages,
        CertificateStore certificates,
        List<String> unitsOff,
        KubeOneSetup kubeOne) {
    public OsFamily {
        systems = List.copyOf(systems);
        tested = List.copyOf(tested);
        unitsOff = List.copyOf(unitsOff);
    }

    /** How the Kubernetes binaries are installed. */
    public enum Method {
        packages,
        binaries
    }

    /** All /etc/os-release IDs in this family. */
    public List<String> ids() {
        return systems.stream().flatMap(system -> system.ids().stream()).toList();
    }

    /** Whether an operating system name from a manifest matches an /etc/os-release ID. */
    public boolean calls(String name, String id) {
        return systems.stream()
                .anyMatch(system -> system.name().equals(name) && system.ids().contains(id));
    }
}
