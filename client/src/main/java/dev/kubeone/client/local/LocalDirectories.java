package dev.kubeone.client.local;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.console.UserDirectory;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.UUID;

/**
 * File locations for local mode, following the XDG Base Directory Specification.
 *
 * @param state contains the database, logs and process records
 * @param cache contains files that can be downloaded again
 */
record LocalDirectories(Path state, Path cache) {

    private static final int PROBE_BYTES = 256 * 1024;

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

    /** Exists from {@code local stop} until the next command, so that commands that wait restart nothing. */
    Path stopMarker() {
        return state.resolve("stopped");
    }

    void markStopped(boolean stopped) {
        try {
            if (stopped) {
                Files.write(stopMarker(), new byte[0]);
            } else {
                Files.deleteIfExists(stopMarker());
            }
        } catch (IOException cause) {
            throw new UncheckedIOException("could not write " + stopMarker(), cause);
        }
    }

    /** The server reports a full disk only as being unavailable. Only a write is conclusive, because of reserved blocks. */
    Optional<Failure> unwritable() {
        if (state.toFile().getUsableSpace() > PROBE_BYTES && Files.isWritable(state)) {
            return Optional.empty();
        }
        var probe = state.resolve("probe-" + UUID.randomUUID());
        try (var out =
                Files.newOutputStream(probe, StandardOpenOption.CREATE_NEW, StandardOpenOption.DELETE_ON_CLOSE)) {
            out.write(new byte[PROBE_BYTES]);
            return Optional.empty();
        } catch (IOException cause) {
            return Optional.of(new Failure(
                    FailureKind.RUNTIME,
                    "write to the state directory",
                    state.toString(),
                    FileFault.why(cause),
                    "free space on its disk, or make it writable; open runs then continue"));
        }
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
