package dev.kubeone.worker;

import dev.kubeone.hosts.Secret;
import dev.kubeone.workflows.contract.Names;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The worker's configuration, read from environment variables.
 *
 * @param simulated KUBEONE_HOSTS=simulated: use simulated hosts, stored in the state directory
 * @param site KUBEONE_SITE: the site whose clusters the worker manages, or "" for those without one
 * @param state KUBEONE_STATE: the directory for run logs and simulated hosts; default {@code $XDG_STATE_HOME/kubeone}
 * @param keys KUBEONE_KEYS: the directory with the key pair for sealed secrets; defaults to the state directory
 * @param knownHosts KUBEONE_KNOWN_HOSTS: the file with accepted host keys; default {@code ~/.ssh/known_hosts}
 * @param acceptNewHostKeys KUBEONE_ACCEPT_NEW_HOST_KEYS=true: accept and record unknown host keys on first use
 * @param forbidNewHostKeys KUBEONE_ACCEPT_NEW_HOST_KEYS=false: do not record keys that a client has confirmed either
 * @param localMode KUBEONE_LOCAL_MODE=true: set by the client for the worker that it starts on the user's machine
 * @param buildId KUBEONE_BUILD_ID: enables Worker Versioning with this build ID
 * @param allowedSigners KUBEONE_ALLOWED_SIGNERS: the file with the keys that may sign requests; default {@code
 *     allowed_signers} in the state directory. Empty with KUBEONE_TRUST=server, which trusts all clients of the server
 * @param webhook KUBEONE_WEBHOOK_URL: the URL that receives notifications
 * @param webhookSecret KUBEONE_WEBHOOK_SECRET: the key that signs notifications
 * @param snapshots KUBEONE_SNAPSHOTS…: the location of backups; defaults to the state directory
 * @param monitoring KUBEONE_MONITORING=HOST:PORT: the address for metrics and health checks; disabled if unset
 * @param simulationSpeed KUBEONE_SIMULATION_SPEED: the speed of simulated steps relative to real ones
 */
record WorkerConfig(
        boolean simulated,
        String site,
        Path state,
        Path keys,
        Path knownHosts,
        boolean acceptNewHostKeys,
        boolean forbidNewHostKeys,
        boolean localMode,
        Optional<String> buildId,
        Optional<Path> allowedSigners,
        Optional<URI> webhook,
        Secret webhookSecret,
        SnapshotConfig snapshots,
        Optional<InetSocketAddress> monitoring,
        double simulationSpeed) {

    /** @throws IllegalArgumentException if a variable has an invalid value */
    static WorkerConfig from(Map<String, String> environment) {
        var home = Path.of(System.getProperty("user.home"));
        var stateHome = environment.getOrDefault(
                "XDG_STATE_HOME", home.resolve(".local/state").toString());
        var state = Path.of(environment.getOrDefault("KUBEONE_STATE", stateHome + "/kubeone"));
        return new WorkerConfig(
                choice(environment, "KUBEONE_HOSTS", "real", "simulated").equals("simulated"),
                site(environment),
                state,
                Path.of(environment.getOrDefault("KUBEONE_KEYS", state.toString())),
                Path.of(environment.getOrDefault(
                        "KUBEONE_KNOWN_HOSTS", home.resolve(".ssh/known_hosts").toString())),
                choice(environment, "KUBEONE_ACCEPT_NEW_HOST_KEYS", "false", "true")
                        .equals("true"),
                "false".equals(environment.get("KUBEONE_ACCEPT_NEW_HOST_KEYS")),
                "true".equals(environment.get("KUBEONE_LOCAL_MODE")),
                Optional.of(environment.getOrDefault("KUBEONE_BUILD_ID", "")).filter(build -> !build.isBlank()),
                allowedSigners(environment, state),
                webhook(environment),
                new Secret(environment.getOrDefault("KUBEONE_WEBHOOK_SECRET", "")),
                SnapshotConfig.from(environment, state),
                monitoring(environment),
                speed(environment));
    }

    String taskQueue() {
        return Names.atSite(Names.taskQueue(simulated), site);
    }

    private static String site(Map<String, String> environment) {
        var site = environment.getOrDefault("KUBEONE_SITE", "");
        if (!site.matches("([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?")) {
            throw wrong("KUBEONE_SITE", site, "a name of at most 63 lowercase letters, digits and -", null);
        }
        return site;
    }

    /** Without signatures, any user who can connect to the local server could run commands as root. */
    boolean offersOwnMachine() {
        return localMode && allowedSigners.isPresent();
    }

    private static Optional<Path> allowedSigners(Map<String, String> environment, Path state) {
        if (choice(environment, "KUBEONE_TRUST", "signatures", "server").equals("server")) {
            return Optional.empty();
        }
        var file = Path.of(environment.getOrDefault(
                "KUBEONE_ALLOWED_SIGNERS", state.resolve("allowed_signers").toString()));
        if (!Files.isReadable(file)) {
            throw new IllegalArgumentException(
                    file + " cannot be read. It lists the keys that may send requests to this worker. Create it"
                            + " from the output of `kubeone-client key`, specify a different file with KUBEONE_ALLOWED_SIGNERS, or"
                            + " set KUBEONE_TRUST=server to accept every request from the Temporal server");
        }
        return Optional.of(file);
    }

    private static Optional<URI> webhook(Map<String, String> environment) {
        var text = environment.getOrDefault("KUBEONE_WEBHOOK_URL", "");
        if (text.isEmpty()) {
            return Optional.empty();
        }
        if (!text.matches("https?://[^\\s/@]+(/\\S*)?")) {
            throw wrong("KUBEONE_WEBHOOK_URL", text, "a URL that starts with https:// or http://", null);
        }
        if (environment.getOrDefault("KUBEONE_WEBHOOK_SECRET", "").isBlank()) {
            throw new IllegalArgumentException(
                    "KUBEONE_WEBHOOK_SECRET is not set; it is required to sign requests to KUBEONE_WEBHOOK_URL");
        }
        return Optional.of(URI.create(text));
    }

    private static Optional<InetSocketAddress> monitoring(Map<String, String> environment) {
        var text = environment.getOrDefault("KUBEONE_MONITORING", "");
        if (text.isEmpty()) {
            return Optional.empty();
        }
        var colon = text.lastIndexOf(':');
        if (colon < 1 || !text.substring(colon + 1).matches("\\d{1,4}|[1-5]\\d{4}|6[0-4]\\d{3}")) {
            throw wrong("KUBEONE_MONITORING", text, "HOST:PORT, such as 127.0.0.1:9464", null);
        }
        return Optional.of(
                new InetSocketAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1))));
    }

    private static double speed(Map<String, String> environment) {
        var text = environment.getOrDefault("KUBEONE_SIMULATION_SPEED", "1");
        try {
            var speed = Double.parseDouble(text);
            if (speed > 0) {
                return speed;
            }
        } catch (NumberFormatException e) {
            throw wrong("KUBEONE_SIMULATION_SPEED", text, "a number greater than 0", e);
        }
        throw wrong("KUBEONE_SIMULATION_SPEED", text, "a number greater than 0", null);
    }

    private static String choice(Map<String, String> environment, String name, String byDefault, String other) {
        var value = environment.getOrDefault(name, byDefault);
        if (!value.equals(byDefault) && !value.equals(other)) {
            throw wrong(name, value, byDefault + " or " + other, null);
        }
        return value;
    }

    static IllegalArgumentException wrong(String name, String value, String wanted, @Nullable Exception cause) {
        return new IllegalArgumentException(name + " is \"" + value + "\", but must be " + wanted, cause);
    }
}
