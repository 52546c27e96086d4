package dev.kubeone.workflows.connection;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.errordetails.v1.NamespaceNotFoundFailure;
import io.temporal.serviceclient.StatusUtils;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates failed Temporal calls into errors for the operator. */
public final class ServerFailures {
    private record Hint(Pattern sign, String next) {
        Hint(String sign, String next) {
            this(Pattern.compile(sign), next);
        }
    }

    /** The first match applies. */
    private static final List<Hint> HINTS = List.of(
            new Hint(
                    "NotSslRecord",
                    "the server does not use TLS on this port; set TEMPORAL_TLS=false (an API key enables TLS), or correct the port"),
            new Hint(
                    "No subject alternative|No name matching",
                    "the server certificate is for a different hostname; use that hostname, or set TEMPORAL_TLS_SERVER_NAME"),
            new Hint(
                    "CertificateExpired|CertificateNotYetValid",
                    "renew the server's certificate, or correct this machine's clock"),
            new Hint(
                    "CertPath",
                    "the server certificate is not trusted; set TEMPORAL_TLS_SERVER_CA_CERT_PATH to its CA certificate"),
            new Hint(
                    "SSL[A-Za-z]*Exception",
                    "check the client certificate: TEMPORAL_TLS_CLIENT_CERT_PATH, TEMPORAL_TLS_CLIENT_KEY_PATH"),
            new Hint(
                    "ProxyConnect",
                    "allow the connection in the proxy, or bypass the proxy; check GRPC_PROXY_EXP and the JVM options -Dhttps.proxyHost and -Dhttp.nonProxyHosts"),
            new Hint(
                    "Network closed|Connection reset|first 5 bytes: 1503",
                    "the server accepts connections and then closes them; set TEMPORAL_TLS=true if it requires TLS, otherwise check that a Temporal frontend listens on this port (usually 7233)"),
            new Hint(
                    "Http2Exception|HTTP status code",
                    "the endpoint does not support gRPC and may be the Web UI or an HTTP proxy; use the port of the Temporal frontend, usually 7233"));

    private ServerFailures() {}

    /**
     * Returns a failure of kind {@link FailureKind#USAGE} if the namespace does not exist, {@link
     * FailureKind#CREDENTIALS} if the server denies access, and {@link FailureKind#HOST_UNREACHABLE} otherwise.
     *
     * @param address {@code host:port}, or "" if unknown
     */
    public static OperatorException of(String address, StatusRuntimeException cause) {
        if (noSuchNamespace(cause)) {
            return new OperatorException(
                    failure(
                            FailureKind.USAGE,
                            address,
                            cause,
                            "correct --namespace or TEMPORAL_NAMESPACE, or create it: temporal operator namespace create --namespace NAME"),
                    cause);
        }
        return new OperatorException(
                rejected(cause.getStatus())
                        ? failure(
                                FailureKind.CREDENTIALS,
                                address,
                                cause,
                                "check TEMPORAL_API_KEY or the client certificate, and the namespace")
                        : failure(FailureKind.HOST_UNREACHABLE, address, cause, hint(cause.getStatus())),
                cause);
    }

    /** The server returns NOT_FOUND for both namespaces and runs; only the details differ. */
    public static boolean noSuchNamespace(StatusRuntimeException cause) {
        return cause.getStatus().getCode() == Status.Code.NOT_FOUND
                && StatusUtils.hasFailure(cause, NamespaceNotFoundFailure.class);
    }

    /** gRPC uses the same status code for nearly all of these errors; only the causes differ. */
    private static String hint(Status status) {
        var details = status.getDescription() + " " + causes(status).toList();
        return HINTS.stream()
                .filter(hint -> hint.sign().matcher(details).find())
                .map(Hint::next)
                .findFirst()
                .orElse(
                        "check the address and that the server is running; if no address is set, the client starts a local server");
    }

    private static Stream<Throwable> causes(Status status) {
        return Stream.iterate(status.getCause(), Objects::nonNull, Throwable::getCause);
    }

    private static boolean rejected(Status status) {
        return status.getCode() == Status.Code.UNAUTHENTICATED || status.getCode() == Status.Code.PERMISSION_DENIED;
    }

    private static Failure failure(FailureKind kind, String address, StatusRuntimeException cause, String next) {
        return new Failure(kind, "contact the Temporal server", address, reason(cause.getStatus()), next);
    }

    private static String reason(Status status) {
        var text =
                status.getDescription() == null ? "" : status.getDescription().split("\n", 2)[0];
        var cause = causes(status)
                .map(Throwable::getMessage)
                .filter(Objects::nonNull)
                .reduce((outer, inner) -> inner);
        if (text.endsWith(" exception") && cause.isPresent()) {
            text = cause.get().split("\n|\\. Hex dump|: [0-9a-f]{16}", 2)[0];
        }
        var code = status.getCode().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return text.isEmpty() ? code : text + " (" + code + ")";
    }
}
