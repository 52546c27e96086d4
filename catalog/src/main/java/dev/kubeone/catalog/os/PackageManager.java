package dev.kubeone.catalog.os;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The package manager of an OS family.
 *
 * @param name the command name
 * @param format the package format, "deb" or "rpm", which is the last path segment of the Kubernetes repository URL
 * @param holdsContainerd whether a missing version hold on containerd must be repaired
 * @param programs the package of each program that scripts need and that is installed if it is missing
 * @param plugins the packages that scripts install for the package manager itself
 * @param repositories the repository configuration files
 * @param proxy the proxy configuration file, if the package manager does not use the proxy environment variables
 */
public record PackageManager(
        String name,
        String format,
        boolean holdsContainerd,
        Map<String, String> programs,
        List<String> plugins,
        RepositoryFiles repositories,
        Optional<FileTemplate> proxy) {
    public PackageManager {
        programs = Map.copyOf(programs);
        plugins = List.copyOf(plugins);
    }
}
