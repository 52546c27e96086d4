package dev.kubeone.workflows.connection;

import com.uber.m3.tally.NoopScope;
import com.uber.m3.tally.Scope;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.payloads.LargePayloads;
import dev.kubeone.workflows.payloads.NamedStore;
import dev.kubeone.workflows.payloads.PayloadStore;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.common.converter.CodecDataConverter;
import io.temporal.envconfig.ClientConfigProfile;
import io.temporal.envconfig.LoadClientConfigProfileOptions;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Connection settings for a Temporal server, from the environment ({@code TEMPORAL_ADDRESS} and related variables),
 * from a profile in {@code temporal.toml}, or for a local server.
 */
public final class ServerProfile {
    private static final String DEFAULT_NAMESPACE = "default";

    private final ClientConfigProfile profile;
    private final LargePayloads large;
    private final Scope metrics;

    private ServerProfile(ClientConfigProfile profile, LargePayloads large, Scope metrics) {
        this.profile = profile;
        this.large = large;
        this.metrics = metrics;
    }

    /**
     * Reads the settings. Environment variables take precedence over the profile.
     *
     * @throws OperatorException of kind {@link FailureKind#USAGE} if the profile cannot be read
     */
    public static ServerProfile read(Map<String, String> environment) {
        return read(environment, "");
    }

    /**
     * Reads the settings using a named profile.
     *
     * @param name the profile name, or "" for the profile that the environment selects
     */
    public static ServerProfile read(Map<String, String> environment, String name) {
        ConfigFile.requireReadable(environment);
        var options = LoadClientConfigProfileOptions.newBuilder().setEnvOverrides(environment);
        if (!name.isEmpty()) {
            options.setConfigFileProfile(name);
        }
        try {
            return new ServerProfile(ClientConfigProfile.load(options.build()), store(environment), new NoopScope());
            // The library throws unchecked exceptions for files without profiles and for unknown keys.
        } catch (OperatorException ours) {
            throw ours;
        } catch (IOException | RuntimeException unreadable) {
            throw unreadable(unreadable);
        }
    }

    private static LargePayloads store(Map<String, String> environment) {
        try {
            return NamedStore.of(environment);
        } catch (IllegalArgumentException wrong) {
            throw FailureKind.USAGE.error(
                    "configure the payload store",
                    "",
                    String.valueOf(wrong.getMessage()),
                    "correct the variable",
                    wrong);
        }
    }

    /** Returns settings without TLS or API keys, as used in local mode. */
    public static ServerProfile plain(String address) {
        return new ServerProfile(
                ClientConfigProfile.newBuilder().setAddress(address).build(), LargePayloads.nowhere(), new NoopScope());
    }

    /** Returns a copy with a different address or namespace; "" keeps the current value. */
    public ServerProfile with(String address, String namespace) {
        var builder = profile.toBuilder();
        if (!address.isEmpty()) {
            builder.setAddress(address);
        }
        if (!namespace.isEmpty()) {
            builder.setNamespace(namespace);
        }
        return new ServerProfile(builder.build(), large, metrics);
    }

    /** Returns a copy that offloads large payloads to a store shared by all clients and workers. */
    public ServerProfile with(PayloadStore store) {
        return new ServerProfile(profile, LargePayloads.in(store), metrics);
    }

    /** Returns a copy that reports RPC metrics to the given scope. */
    public ServerProfile measuredBy(Scope scope) {
        return new ServerProfile(profile, large, scope);
    }

    /** Returns {@code host:port}, or empty if no server is configured and a local one should be used. */
    public Optional<String> address() {
        return nonBlank(profile.getAddress());
    }

    public boolean hasKey() {
        return nonBlank(profile.getApiKey()).isPresent();
    }

    /** Returns the file with the private key of the TLS client certificate, if any. */
    public Optional<Path> keyFile() {
        return Optional.ofNullable(profile.getTls())
                .flatMap(tls -> nonBlank(tls.getClientKeyPath()))
                .map(Path::of);
    }

    /** Whether TLS is configured and not disabled. */
    public boolean hasTls() {
        var tls = profile.getTls();
        return tls != null && !Boolean.TRUE.equals(tls.isDisabled());
    }

    /** @throws OperatorException of kind USAGE if the certificate files cannot be used */
    WorkflowServiceStubsOptions.Builder stubs() {
        try {
            return WorkflowServiceStubsOptions.newBuilder(profile.toWorkflowServiceStubsOptions())
                    .setMetricsScope(metrics);
        } catch (RuntimeException unusable) {
            Throwable root = unusable;
            while (root.getCause() != null) {
                root = root.getCause();
            }
            throw FailureKind.USAGE.error(
                    "configure TLS for the Temporal server",
                    "",
                    FileFault.why(root),
                    "check the files specified in TEMPORAL_TLS_… or in the profile",
                    unusable);
        }
    }

    PayloadStore payloads() {
        return large.store();
    }

    /** Returns client options with the serialization that all KubeOne processes share. */
    WorkflowClientOptions client() {
        return WorkflowClientOptions.newBuilder(profile.toWorkflowClientOptions())
                .setNamespace(nonBlank(profile.getNamespace()).orElse(DEFAULT_NAMESPACE))
                .setDataConverter(new CodecDataConverter(WorkflowJson.dataConverter(), List.of(large)))
                .build();
    }

    private static Optional<String> nonBlank(String nullable) {
        return Optional.ofNullable(nullable).filter(text -> !text.isBlank());
    }

    private static OperatorException unreadable(Exception cause) {
        return FailureKind.USAGE.error(
                "read the Temporal profile",
                "temporal.toml",
                String.valueOf(cause.getMessage()),
                "correct the file or the TEMPORAL_… variables, or specify a different file with"
                        + " TEMPORAL_CONFIG_FILE",
                cause);
    }
}
