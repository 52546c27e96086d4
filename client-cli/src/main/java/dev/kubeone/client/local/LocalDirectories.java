package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.console.UserDirectory;
import java.nio.file.Path;

/**
 * Where the local mode keeps its things, after the XDG base directory specification.
 *
 * @param state the database, logs, and what runs
 * @param cache what can be fetched again
 */
record LocalDirectories(Path state, Path cache) {

    static LocalDirectories of(ConsoleContext around) {
        return new LocalDirectories(UserDirectory.state(around), UserDirectory.cache(around));
    }

    Path database() {
        return state.resolve("temporal.db");
    }

    /** What is too large for histories: server, clients and workers are all on this machine. */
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

    Path program() {
        return cache.resolve("bin").resolve("temporal");
    }

    /** When it was seen to last that the server keeps what is to be kept. */
    Path tended() {
        return state.resolve("tended");
    }

    /** Whose requests the local worker carries out. */
    Path allowedSigners() {
        return state.resolve("allowed_signers");
    }

    /** Makes the folders, readable by their owner alone: histories name hosts and people. */
    void make() {
        UserDirectory.made(state);
        UserDirectory.made(state.resolve("logs"));
        UserDirectory.made(cache.resolve("bin"));
    }
}
