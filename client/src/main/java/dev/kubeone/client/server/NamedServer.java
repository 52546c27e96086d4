package dev.kubeone.client.server;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.console.UserDirectory;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.connection.RpcDeadlines;
import dev.kubeone.workflows.connection.ServerProfile;
import dev.kubeone.workflows.connection.TemporalConnection;
import java.util.Optional;

/** Connects to the server set by flags, environment or a {@code temporal.toml} profile. Flags take precedence. */
public record NamedServer(ConsoleContext console) {
    /** Connects to the configured server, or returns empty if none is configured. */
    public Optional<Server> open(ServerFlags flags) {
        var profile = profile(flags);
        if (profile.address().isEmpty()) {
            refuseSettingsWithoutAddress(profile, flags);
            return Optional.empty();
        }
        var key = PersonalKey.of(console, UserDirectory.state(console));
        var connection = TemporalConnection.open(profile, RpcDeadlines.COMMAND, Optional.of(key));
        return Optional.of(Server.of(connection, webUi(connection.address()), console));
    }

    /** Settings that only a remote server needs show that the local server is not the intended one. */
    /** Whether a flag, a variable or a profile has an address. */
    public boolean isConfigured(ServerFlags flags) {
        return !profile(flags).address().isEmpty();
    }

    private ServerProfile profile(ServerFlags flags) {
        return ServerProfile.read(console.environment(), flags.profile()).with(flags.address(), flags.namespace());
    }

    private void refuseSettingsWithoutAddress(ServerProfile profile, ServerFlags flags) {
        var file = console.environment("TEMPORAL_CONFIG_FILE");
        var name = flags.profile().isEmpty() ? console.environment("TEMPORAL_PROFILE") : flags.profile();
        if (profile.hasKey()) {
            throw noAddress("", "an API key is configured without an address", "");
        }
        if (profile.hasTls()) {
            throw noAddress("", "TLS is configured without an address", "");
        }
        if (!name.isEmpty()) {
            throw noAddress(file, "profile \"" + name + "\" has no address", "add one to the profile, ");
        }
        if (!file.isEmpty()) {
            throw noAddress(
                    file, "the file has no profile \"default\" with an address", "select a profile with --profile, ");
        }
    }

    private static OperatorException noAddress(String where, String why, String remedy) {
        return FailureKind.USAGE.error(
                "find the Temporal server", where, why, remedy + "set TEMPORAL_ADDRESS or pass --address");
    }

    private String webUi(String address) {
        var named = console.environment("KUBEONE_WEB_UI");
        if (!named.isEmpty()) {
            return named;
        }
        var host = address.replaceFirst(":\\d+$", "");
        return host.endsWith(".tmprl.cloud") || host.endsWith(".api.temporal.io") ? "https://cloud.temporal.io" : "";
    }
}
