package dev.kubeone.manifests.credentials;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Looks up credentials in the credentials file and then in the environment. A role-prefixed name takes precedence:
 * {@code CCM_HCLOUD_TOKEN} over {@code HCLOUD_TOKEN}. Empty values are treated as unset.
 */
public final class CredentialSources {
    private final Map<String, String> file;
    private final Map<String, String> environment;

    /** The consumer of the credentials. */
    public enum Role {
        /** Any consumer. */
        ANY(""),
        /** The cloud controller manager and the CSI drivers. */
        CLOUD_CONTROLLER("CCM_"),
        MACHINE_CONTROLLER("MC_"),
        OPERATING_SYSTEM_MANAGER("OSM_");

        private final String prefix;

        Role(String prefix) {
            this.prefix = prefix;
        }
    }

    public CredentialSources(Map<String, String> file, Map<String, String> environment) {
        this.file = new TreeMap<>(file);
        this.environment = new TreeMap<>(environment);
    }

    /** Returns the variable name with each role prefix. */
    static Stream<String> forEveryRole(String name) {
        return Stream.of(Role.values()).map(role -> role.prefix + name);
    }

    /** Returns the value of a variable without a role prefix. */
    public Optional<String> value(String name) {
        return value(name, Role.ANY, false);
    }

    Optional<String> value(String name, Role role, boolean environmentOnly) {
        Optional<String> own = role == Role.ANY ? Optional.empty() : plain(role.prefix + name, environmentOnly);
        return own.or(() -> plain(name, environmentOnly));
    }

    private Optional<String> plain(String name, boolean environmentOnly) {
        Optional<String> inFile = environmentOnly ? Optional.empty() : Optional.ofNullable(file.get(name));
        return inFile.filter(value -> !value.isEmpty())
                .or(() -> Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty()));
    }

    @Override
    public String toString() {
        return file.size() + " values from a file, and the environment";
    }
}
