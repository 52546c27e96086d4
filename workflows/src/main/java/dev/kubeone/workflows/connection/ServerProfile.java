package dev.kubeone.workflows.connection;

import com.uber.m3.tally.NoopScope;
import com.uber.m3.tally.Scope;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.FileFault;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.payloads.LargePayloads;
import dev.kubeone.workflows.payloads.NamedStore;
import dev.kubeone.workflows.payloads.PayloadStore;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.envconfig.ClientConfigProfile;
import io.temporal.envconfig.LoadClientConfigProfileOptions;
import io.temporal.payload.storage.ExternalStorage;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Which Temporal server, and how it is spoken to: what the environment says ({@code TEMPORAL_ADDRESS} and its siblings)
 * or a profile of {@code temporal.toml}, or a local server.
 */
public final class ServerProfile {
    private static final String DEFAULT_NAMESPACE = "default";

    private final ClientConfigProfile profile;
    private final ExternalStorage large;
    private final Scope metrics;

    private ServerProfile(ClientConfigProfile profile, ExternalStorage large, Scope metrics) {
        this.profile = profile;
        this.large = large;
        this.metrics = metrics;
    }

    /**
     * What environment and profile say; the environment wins.
     *
     * @param environment the process environment
     * @throws OperatorException of kind {@link FailureKind#USAGE} if the profile cannot be read
     */
    public static ServerProfile read(Map<String, String> environment) {
        return read(environment, "");
    }

    /**
     * The same with a profile that is named.
     *
     * @param name of the profile, or "" for the one of the environment
     */
    public static ServerProfile read(Map<String, String> environment, String name) {
        ConfigFile.requireReadable(environment);
        var options = LoadClientConfigProfileOptions.newBuilder().setEnvOverrides(environment);
        if (!name.isEmpty()) {
            options.setConfigFileProfile(name);
        }
        try {
            return new ServerProfile(ClientConfigProfile.load(options.build()), store(environment), new NoopScope());
            // The library throws others than IOException for files without any profile and for unknown words.
        } catch (OperatorException ours) {
            throw ours;
        } catch (IOException | RuntimeException unreadable) {
            throw unreadable(unreadable);
        }
    }

    private static ExternalStorage store(Map<String, String> environment) {
        try {
            return NamedStore.of(environment);
        } catch (IllegalArgumentException wrong) {
            throw new OperatorException(
                    new Failure(
                            FailureKind.USAGE,
                            "configure the payload store",
                            "",
                            String.valueOf(wrong.getMessage()),
                            "correct the variable"),
                    wrong);
        }
    }

    /** A server without TLS and keys, as the local mode's are. */
    public static ServerProfile plain(String address) {
        return new ServerProfile(
                ClientConfigProfile.newBuilder().setAddress(address).build(), LargePayloads.nowhere(), new NoopScope());
    }

    /** The same server under another address or namespace; "" leaves what there is. */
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

    /** The same server; what is too large for its histories is kept in a store that all of its clients and workers use. */
    public ServerProfile with(PayloadStore store) {
        return new ServerProfile(profile, LargePayloads.in(store), metrics);
    }

    /** The same server; what is asked of it is counted and timed there. */
    public ServerProfile measuredBy(Scope scope) {
        return new ServerProfile(profile, large, scope);
    }

    /** {@code host:port}; empty if nothing names a server, which is when a local one is due. */
    public Optional<String> address() {
        return said(profile.getAddress());
    }

    /** Whether there is an API key. */
    public boolean hasKey() {
        return said(profile.getApiKey()).isPresent();
    }

    /** Whether TLS is configured and not disabled. */
    public boolean hasTls() {
        var tls = profile.getTls();
        return tls != null && !Boolean.TRUE.equals(tls.isDisabled());
    }

    /** @throws OperatorException of kind USAGE if the files of its certificates cannot be used */
    WorkflowServiceStubsOptions.Builder stubs() {
        try {
            return WorkflowServiceStubsOptions.newBuilder(profile.toWorkflowServiceStubsOptions())
                    .setMetricsScope(metrics);
        } catch (RuntimeException unusable) {
            Throwable root = unusable;
            while (root.getCause() != null) {
                root = root.getCause();
            }
            throw new OperatorException(
                    new Failure(
                            FailureKind.USAGE,
                            "configure TLS for the Temporal server",
                            "",
                            FileFault.why(root),
                            "check the files specified in TEMPORAL_TLS_… or in the profile"),
                    unusable);
        }
    }

    /** Options of a client that reads and writes records as every other process of ours does. */
    WorkflowClientOptions client() {
        return WorkflowClientOptions.newBuilder(profile.toWorkflowClientOptions())
                .setNamespace(said(profile.getNamespace()).orElse(DEFAULT_NAMESPACE))
                .setDataConverter(WorkflowJson.dataConverter())
                .setExternalStorage(large)
                .build();
    }

    private static Optional<String> said(String nullable) {
        return Optional.ofNullable(nullable).filter(text -> !text.isBlank());
    }

    private static OperatorException unreadable(Exception cause) {
        return new OperatorException(
                new Failure(
                        FailureKind.USAGE,
                        "read the Temporal profile",
                        "temporal.toml",
                        String.valueOf(cause.getMessage()),
                        "correct the file or the TEMPORAL_… variables, or specify a different file with"
                                + " TEMPORAL_CONFIG_FILE"),
                cause);
    }
}
