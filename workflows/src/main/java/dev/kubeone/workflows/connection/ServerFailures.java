package dev.kubeone.workflows.connection;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.errordetails.v1.NamespaceNotFoundFailure;
import io.temporal.serviceclient.StatusUtils;
import java.util.Locale;

/** What a failed call to a Temporal server means for the operator. */
public final class ServerFailures {
    private ServerFailures() {}

    /**
     * A failure of kind {@link FailureKind#USAGE} for a namespace that does not exist,
     * of kind {@link FailureKind#CREDENTIALS} if the server does not let us in, else of kind {@link
     * FailureKind#HOST_UNREACHABLE}.
     *
     * @param address {@code host:port}, or "" if it is not known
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
                        : failure(
                                FailureKind.HOST_UNREACHABLE,
                                address,
                                cause,
                                "check the address and that the server runs; a client without an address starts a"
                                        + " local server"),
                cause);
    }

    /** The server answers "not found" for a namespace as for a run; only the details differ. */
    public static boolean noSuchNamespace(StatusRuntimeException cause) {
        return cause.getStatus().getCode() == Status.Code.NOT_FOUND
                && StatusUtils.hasFailure(cause, NamespaceNotFoundFailure.class);
    }

    private static boolean rejected(Status status) {
        return status.getCode() == Status.Code.UNAUTHENTICATED || status.getCode() == Status.Code.PERMISSION_DENIED;
    }

    private static Failure failure(FailureKind kind, String address, StatusRuntimeException cause, String next) {
        return new Failure(kind, "ask the Temporal server", address, reason(cause.getStatus()), next);
    }

    private static String reason(Status status) {
        var text =
                status.getDescription() == null ? "" : status.getDescription().split("\n", 2)[0];
        var code = status.getCode().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return text.isEmpty() ? code : text + " (" + code + ")";
    }
}
