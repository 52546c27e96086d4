package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.console.UserDirectory;
import java.nio.file.Path;

/**
 * File locations for local mode, following the XDG Base Directory Specification.
 *
 * @param state contains the database, logs and process records
 * @param cache contains files that can be downloaded again
 */
record LocalDirectories(Path state, Path cache) {

    static LocalDirectories of(ConsoleContext console) {
        return new LocalDirectories(UserDirectory.state(console), UserDirectory.cache(console));
    }

    Path database() {
        return state.resolve("temporal.db");
    }

    /** Stores payloads too large for workflow histories. The server, clients and workers share this machine. */
    Path payloads() {
        return state.resolve("payloads");
    }

    Path record(String name) {
        return state.resolve(name + ".properties");
    }

    Path log(String name) {
        return state.resolve("logs").resolve(name + ".log");
    }

    Path lock() {
        return state.resolve("local.lock");
    }

    Path temporalBinary() {
        return cache.resolve("bin").resolve("temporal");
    }

    /** A marker file whose modification time records when retention was last enforced. */
    Path retentionMarker() {
        return state.resolve("tended");
    }

    /** The keys whose requests the local worker accepts. */
    Path allowedSigners() {
        return state.resolve("allowed_signers");
    }

    /** Creates the directories with owner-only access, because histories identify hosts and users. */
    void create() {
        UserDirectory.made(state);
        UserDirectory.made(state.resolve("logs"));
        UserDirectory.made(cache.resolve("bin"));
    }
}
