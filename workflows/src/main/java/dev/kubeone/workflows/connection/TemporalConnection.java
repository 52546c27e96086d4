package dev.kubeone.workflows.connection;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.contract.RunAttributes;
import dev.kubeone.workflows.payloads.PayloadStore;
import dev.kubeone.workflows.tasks.TaskSigning;
import dev.kubeone.workflows.trust.Signer;
import dev.kubeone.workflows.trust.SigningClient;
import io.grpc.Deadline;
import io.grpc.StatusRuntimeException;
import io.temporal.api.workflowservice.v1.GetSystemInfoRequest;
import io.temporal.api.workflowservice.v1.GetSystemInfoResponse;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.internal.retryer.GrpcRetryer;
import io.temporal.serviceclient.OperatorServiceStubs;
import io.temporal.serviceclient.OperatorServiceStubsOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A verified connection to a Temporal server, used by both the client and the worker. */
public final class TemporalConnection implements AutoCloseable {
    private static final long LONGEST_END_MS = 1000;

    private final WorkflowServiceStubs stubs;
    private final WorkflowClient client;
    private final String address;
    private final boolean testServer;
    private final InFlightActivities inFlight;
    private final NetworkThread network;
    private final PayloadStore payloads;

    private TemporalConnection(
            WorkflowServiceStubs stubs,
            WorkflowClient client,
            String address,
            boolean testServer,
            InFlightActivities inFlight,
            NetworkThread network,
            PayloadStore payloads) {
        this.payloads = payloads;
        this.inFlight = inFlight;
        this.network = network;
        this.stubs = stubs;
        this.client = client;
        this.address = address;
        this.testServer = testServer;
    }

    /**
     * Connects and waits for the server to respond.
     *
     * @throws OperatorException of kind {@link FailureKind#USAGE} if the profile has no address; see {@link
     *     ServerFailures} for other errors
     */
    public static TemporalConnection open(ServerProfile profile, RpcDeadlines deadlines) {
        return open(profile, deadlines, Optional.empty());
    }

    /**
     * Connects as a client that sends requests.
     *
     * @param signer signs every workflow start and decision
     */
    public static TemporalConnection open(ServerProfile profile, RpcDeadlines deadlines, Optional<Signer> signer) {
        return open(profile, deadlines, signer, Optional.empty());
    }

    /** @param tasks signs the tasks that a worker completes */
    public static TemporalConnection open(
            ServerProfile profile, RpcDeadlines deadlines, Optional<Signer> signer, Optional<TaskSigning> tasks) {
        var address = profile.address().orElseThrow(TemporalConnection::noServerNamed);
        ServerAddress.require(address);
        var stripper = new StickyQueueStripper();
        var inFlight = new InFlightActivities();
        var options = profile.stubs()
                .addGrpcClientInterceptor(stripper)
                .addGrpcClientInterceptor(inFlight)
                .addGrpcClientInterceptor(new Uncompressed());
        tasks.ifPresent(options::addGrpcClientInterceptor);
        deadlines.bound(options);
        // Loading the serialization classes takes about as long as connecting, so the two run in parallel.
        var clientOptions = CompletableFuture.supplyAsync(() -> options(profile, signer));
        var network = new NetworkThread();
        // The SDK keeps only one initializer, and implements the profile's TLS server name as one.
        var ofProfile = options.build().getChannelInitializer();
        options.setChannelInitializer(ofProfile == null ? network::serve : ofProfile.andThen(network::serve));
        var stubs = WorkflowServiceStubs.newServiceStubs(options.build());
        try {
            var testServer = serverVersion(stubs, deadlines).isEmpty();
            if (testServer) {
                stripper.switchOn();
            }
            return new TemporalConnection(
                    stubs,
                    WorkflowClient.newInstance(stubs, clientOptions.join()),
                    address,
                    testServer,
                    inFlight,
                    network,
                    profile.payloads());
        } catch (StatusRuntimeException unanswered) {
            end(stubs, network);
            throw ServerFailures.of(address, unanswered);
        }
    }

    private static WorkflowClientOptions options(ServerProfile profile, Optional<Signer> signer) {
        var options = profile.client();
        return signer.map(who -> WorkflowClientOptions.newBuilder(options)
                        .setInterceptors(new SigningClient(who, options.getDataConverter(), Clock.systemUTC()))
                        .build())
                .orElse(options);
    }

    /**
     * Returns "" only for the Java test server. A server that is starting accepts connections before it serves calls, so a worker
     * repeats the call.
     */
    private static String serverVersion(WorkflowServiceStubs stubs, RpcDeadlines deadlines) {
        var deadline = Deadline.after(deadlines.first().toMillis(), TimeUnit.MILLISECONDS);
        Supplier<GetSystemInfoResponse> call = () ->
                stubs.blockingStub().withDeadline(deadline).getSystemInfo(GetSystemInfoRequest.getDefaultInstance());
        if (deadlines == RpcDeadlines.COMMAND) {
            return call.get().getServerVersion();
        }
        var retries = new GrpcRetryer.GrpcRetryerOptions(deadlines.retries().validateBuildWithDefaults(), deadline);
        return new GrpcRetryer(GetSystemInfoResponse.Capabilities::getDefaultInstance)
                .retryWithResult(call::get, retries)
                .getServerVersion();
    }

    private static OperatorException noServerNamed() {
        return FailureKind.USAGE.error(
                "find the Temporal server",
                "",
                "no address is set",
                "set TEMPORAL_ADDRESS, or an address in the profile of temporal.toml");
    }

    public WorkflowClient client() {
        return client;
    }

    /** Returns a client with the given worker identity. */
    public WorkflowClient client(String identity) {
        return WorkflowClient.newInstance(
                stubs,
                WorkflowClientOptions.newBuilder(client.getOptions())
                        .setIdentity(identity)
                        .build());
    }

    public WorkflowServiceStubs stubs() {
        return stubs;
    }

    /** Returns the activities that a worker on this connection is executing. */
    public InFlightActivities inFlight() {
        return inFlight;
    }

    public PayloadStore payloads() {
        return payloads;
    }

    /** Returns the server's {@code host:port}. */
    public String address() {
        return address;
    }

    public String namespace() {
        return client.getOptions().getNamespace();
    }

    /**
     * Returns whether this is the in-process Java test server, which has no persistence, listing, schedules or Web UI.
     */
    public boolean isTestServer() {
        return testServer;
    }

    /** Registers the search attributes of runs; see {@link RunAttributes#register}. */
    public boolean registerRunAttributes() {
        // The stubs are not shut down because they share the connection's channel, which does not carry the API key.
        var options = stubs.getOptions();
        return RunAttributes.register(
                OperatorServiceStubs.newServiceStubs(OperatorServiceStubsOptions.newBuilder()
                        .setChannel(stubs.getRawChannel())
                        .setHeaders(options.getHeaders())
                        .setGrpcMetadataProviders(options.getGrpcMetadataProviders())
                        .validateAndBuildWithDefaults()),
                namespace());
    }

    @Override
    public void close() {
        end(stubs, network);
    }

    private static void end(WorkflowServiceStubs stubs, NetworkThread network) {
        stubs.shutdownNow();
        stubs.awaitTermination(LONGEST_END_MS, TimeUnit.MILLISECONDS);
        network.close();
    }
}
