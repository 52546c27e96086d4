package dev.kubeone.activities.kubernetes.api;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Calls the Kubernetes API with a time limit, and translates failures into errors for the operator. */
public record ApiCalls(ApiConnection connection) {
    /** The limit for all requests of one call combined, including an addon with many objects. */
    private static final Duration LONGEST = Duration.ofMinutes(2);

    /** Restores the binding that kubeadm creates for the group of admin.conf. super-admin.conf needs no binding. */
    private static final String RIGHTS =
            "this is normal in the first seconds after an API server starts; if it persists, restore the permissions of admin.conf on a"
                    + " control plane with kubectl --kubeconfig"
                    + " /etc/kubernetes/super-admin.conf create clusterrolebinding kubeadm:cluster-admins"
                    + " --clusterrole=cluster-admin --group=kubeadm:cluster-admins";

    private static final String RENEWAL =
            "run kubeone-client apply to renew it; if it finds nothing to renew, compare certificate-authority-data in"
                    + " /etc/kubernetes/admin.conf with /etc/kubernetes/pki/ca.crt on the control plane";

    /** The status code for an invalid object, and for a change to an immutable field. */
    public static final int UNPROCESSABLE = 422;

    /** Guards against cycles in the chain of causes. */
    private static final int MOST_CAUSES = 20;

    /**
     * Runs the call and returns its result.
     *
     * @param what the operation, for error messages
     * @throws OperatorException of kind KUBERNETES_API
     */
    public <T> T call(String what, Function<KubernetesClient, T> call) {
        return callThatWaits(what, Duration.ZERO, call);
    }

    /** Like {@link #call}, for one that may also wait this long. */
    public <T> T callThatWaits(String what, Duration waits, Function<KubernetesClient, T> call) {
        try {
            return TimeLimit.within(LONGEST.plus(waits), () -> call.apply(connection.client()));
        } catch (KubernetesClientException e) {
            connection.failed(e);
            throw new OperatorException(failure(what, e), e);
        }
    }

    private static Failure failure(String what, KubernetesClientException e) {
        return untrusted(e)
                .map(why -> new Failure(FailureKind.KUBERNETES_API, what, "", why, RENEWAL))
                .orElseGet(() -> new Failure(FailureKind.KUBERNETES_API, what, "", firstLine(e), next(e)));
    }

    /** Explains a failure to verify the API server certificate, because Java's messages consist of class names. */
    private static Optional<String> untrusted(KubernetesClientException e) {
        var causes = Stream.iterate((Throwable) e, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .toList();
        if (causes.stream().anyMatch(CertificateExpiredException.class::isInstance)) {
            return Optional.of("the API server's certificate has expired");
        }
        return causes.stream()
                        .anyMatch(cause -> cause instanceof CertPathBuilderException
                                || cause instanceof CertPathValidatorException)
                ? Optional.of("the API server's certificate is not signed by the cluster CA")
                : Optional.empty();
    }

    private static String next(KubernetesClientException e) {
        if (e.getStatus() == null) {
            return "check that the API servers are running; their logs are under /var/log/pods on the control planes";
        }
        if (e.getCode() == UNPROCESSABLE) {
            return "the API server works, but refuses this object; correct it, cancel the run and start a new one";
        }
        return firstLine(e).contains("forbidden: User \"kubernetes-admin\"")
                ? RIGHTS
                : "check the API server and the object in the error message";
    }

    /** Like {@link #call}, without a result. */
    public void run(String what, Consumer<KubernetesClient> call) {
        call(what, client -> {
            call.accept(client);
            return what;
        });
    }

    private static String firstLine(KubernetesClientException e) {
        var status = e.getStatus() == null ? null : e.getStatus().getMessage();
        var cause = e.getCause() == null ? null : e.getCause().getMessage();
        return Stream.of(Optional.ofNullable(status), Optional.ofNullable(cause), Optional.ofNullable(e.getMessage()))
                .flatMap(Optional::stream)
                .flatMap(String::lines)
                .findFirst()
                .orElse(e.getClass().getSimpleName());
    }
}
