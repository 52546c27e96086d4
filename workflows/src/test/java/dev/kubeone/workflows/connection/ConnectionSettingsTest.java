package dev.kubeone.workflows.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.TlsServerCredentials;
import io.grpc.stub.StreamObserver;
import io.temporal.api.operatorservice.v1.AddSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.AddSearchAttributesResponse;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc;
import io.temporal.api.workflowservice.v1.GetSystemInfoRequest;
import io.temporal.api.workflowservice.v1.GetSystemInfoResponse;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what each call sends. {@link SecuredServerIT} checks that a real server accepts it. */
class ConnectionSettingsTest {
    private final Map<String, String> calls = new ConcurrentHashMap<>();

    @Test
    void everyServiceReceivesTheServerNameTheApiKeyAndTheMetadata(@TempDir Path directory) throws Exception {
        var tls = ServerCertificate.create(directory);
        var server = Grpc.newServerBuilderForPort(
                        0,
                        TlsServerCredentials.create(
                                tls.certificate().toFile(), tls.key().toFile()))
                .addService(new Workflows())
                .addService(new Operator())
                .intercept(new Recorder())
                .build()
                .start();
        try (var connection = TemporalConnection.open(
                tls.profile(server.getPort(), ServerCertificate.NAME, "key"), RpcDeadlines.COMMAND)) {
            assertThat(connection.registerRunAttributes()).isTrue();
        } finally {
            server.shutdownNow();
        }

        assertThat(calls).containsOnlyKeys("GetSystemInfo", "AddSearchAttributes");
        assertThat(calls.values()).containsOnly(ServerCertificate.NAME + ", Bearer key, platform");
    }

    private final class Recorder implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            calls.put(
                    call.getMethodDescriptor().getBareMethodName(),
                    String.join(
                            ", ", call.getAuthority(), header(headers, "authorization"), header(headers, "tenant")));
            return next.startCall(call, headers);
        }

        private static String header(Metadata headers, String name) {
            return headers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER));
        }
    }

    private static final class Workflows extends WorkflowServiceGrpc.WorkflowServiceImplBase {
        @Override
        public void getSystemInfo(GetSystemInfoRequest request, StreamObserver<GetSystemInfoResponse> response) {
            response.onNext(GetSystemInfoResponse.newBuilder()
                    .setServerVersion("1.31.2")
                    .build());
            response.onCompleted();
        }
    }

    private static final class Operator extends OperatorServiceGrpc.OperatorServiceImplBase {
        @Override
        public void addSearchAttributes(
                AddSearchAttributesRequest request, StreamObserver<AddSearchAttributesResponse> response) {
            response.onNext(AddSearchAttributesResponse.getDefaultInstance());
            response.onCompleted();
        }
    }
}
