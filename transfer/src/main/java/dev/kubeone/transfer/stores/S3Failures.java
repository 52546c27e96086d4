package dev.kubeone.transfer.stores;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.transfer.http.Http;
import java.io.IOException;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;

/** Translates S3 errors into errors for the operator. */
final class S3Failures {
    private static final int LONGEST = 300;

    private final S3Options options;
    private final String variable;

    /** @param variable the environment variable that specifies the location, and the prefix of related variables */
    S3Failures(S3Options options, String variable) {
        this.options = options;
        this.variable = variable;
    }

    /** Translates an error response from the store. */
    OperatorException refused(String what, AwsServiceException e) {
        var code = e.awsErrorDetails() == null ? "" : e.awsErrorDetails().errorCode();
        var status = e.statusCode();
        if ("NoSuchBucket".equals(code)) {
            return failure(
                    FailureKind.RUNTIME,
                    what,
                    "bucket " + options.bucket() + " does not exist",
                    "create it, or correct " + variable + " and restart the worker; then retry",
                    e);
        }
        if (status == 401 || status == 403) {
            return failure(
                    FailureKind.CREDENTIALS,
                    what,
                    "the store rejected the worker's credentials: " + errorText(e),
                    "check AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY of the worker (or its profile or role) and the"
                            + " bucket policy, restart the worker if you change the credentials, then retry",
                    e);
        }
        if (status == 301 || status == 307 || "AuthorizationHeaderMalformed".equals(code)) {
            return failure(
                    FailureKind.RUNTIME,
                    what,
                    "the bucket is in another region: " + errorText(e),
                    "set AWS_REGION on the worker, restart it, then retry",
                    e);
        }
        if (status == 501 && options.algorithm().isPresent()) {
            return failure(
                    FailureKind.RUNTIME,
                    what,
                    "the store cannot encrypt with " + options.encryption() + ": " + errorText(e),
                    "unset " + variable + "_ENCRYPTION if the store encrypts by default, and restart the worker; then"
                            + " retry",
                    e);
        }
        return failure(FailureKind.RUNTIME, what, errorText(e), "check the store, then retry", e);
    }

    /** Translates a request that could not be sent or received no response. */
    OperatorException unreached(String what, SdkClientException e) {
        var why = String.valueOf(e.getMessage());
        if (e instanceof S3Credentials.UnavailableException) {
            return failure(
                    // An outage of STS must not park the run.
                    isTransient(e) ? FailureKind.RUNTIME : FailureKind.CREDENTIALS,
                    what,
                    "the worker has no credentials for the store: "
                            + shown(why.replaceFirst(" \\((Service|SDK Attempt Count): .*", "")),
                    "correct that source, or configure AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, a profile or a role on the worker and restart it;"
                            + " then retry",
                    e);
        }
        if (why.contains("Unable to load region")) {
            return failure(
                    FailureKind.RUNTIME,
                    what,
                    "no region is configured",
                    "set AWS_REGION on the worker, or the address of the store in " + variable + "_ENDPOINT, and"
                            + " restart the worker; then retry",
                    e);
        }
        return broken(what, e, Http.untrusted(e).orElse(why));
    }

    private static boolean isTransient(SdkClientException e) {
        return e.getCause() instanceof AwsServiceException refused
                ? refused.statusCode() >= 500 || refused.isThrottlingException()
                : e.getCause() instanceof SdkClientException unsent
                        && unsent.getCause() instanceof IOException
                        && Http.untrusted(unsent).isEmpty();
    }

    OperatorException broken(String what, IOException e) {
        return broken(what, e, String.valueOf(e.getMessage()));
    }

    private OperatorException broken(String what, Exception e, String why) {
        return failure(
                FailureKind.RUNTIME,
                what,
                "the store is unreachable or the connection was lost: " + shown(why),
                "check the store and the worker's network connection to it, then retry",
                e);
    }

    private OperatorException failure(FailureKind kind, String what, String why, String next, Exception cause) {
        return kind.error(what, options.where(), why, next, cause);
    }

    /** Returns only the error code and message, because the full response may echo the request. */
    private static String errorText(AwsServiceException e) {
        AwsErrorDetails details = e.awsErrorDetails();
        var status = "HTTP " + e.statusCode();
        if (details == null || details.errorCode() == null) {
            return status;
        }
        var message =
                details.errorMessage() == null || details.errorMessage().isBlank() ? "" : ": " + details.errorMessage();
        return shown(status + " " + details.errorCode() + message);
    }

    private static String shown(String text) {
        var line = text.strip().replaceAll("\\s+", " ");
        return line.length() > LONGEST ? line.substring(0, LONGEST) + "…" : line;
    }
}
