package dev.kubeone.activities.kubernetes.objects;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.model.facts.RefusedObject;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The API server's verdict on the content of an object, as opposed to a failure of the request.
 *
 * @param immutable whether the object is valid, but the existing one cannot be changed into it
 */
public record Refusal(HasMetadata object, String reason, boolean immutable) {
    private static final int LONGEST_CAUSE = 200;

    /** Their deletion takes data with it. */
    private static final Set<String> WITH_DATA =
            Set.of("PersistentVolumeClaim", "PersistentVolume", "Namespace", "CustomResourceDefinition");

    /** The kinds on which the admission of other objects depends. */
    private static final Pattern ADMISSION =
            Pattern.compile("Namespace|ResourceQuota|LimitRange|\\w+(WebhookConfiguration|AdmissionPolicy(Binding)?)");

    /** A pod also needs these to exist. */
    private static final Set<String> OF_PODS = Set.of("ServiceAccount", "PriorityClass", "RuntimeClass");

    /** Returns empty if the failure says nothing about the object, as when its namespace or a webhook is not there yet. */
    static Optional<Refusal> of(
            KubernetesClient client, HasMetadata object, boolean exists, KubernetesClientException e) {
        var status = e.getStatus();
        if (status == null || !isAboutObject(e.getCode(), String.valueOf(status.getMessage()))) {
            return Optional.empty();
        }
        return Optional.of(new Refusal(
                object,
                reason(status),
                exists && e.getCode() == ApiCalls.UNPROCESSABLE && isValidAsNew(client, object)));
    }

    private static boolean isAboutObject(int code, String message) {
        return switch (code) {
            case HttpURLConnection.HTTP_BAD_REQUEST -> !message.contains("does not support dry run");
            case HttpURLConnection.HTTP_FORBIDDEN -> !message.contains("forbidden: User \"");
            case ApiCalls.UNPROCESSABLE -> true;
            // An unknown field or a wrong type has the code 500.
            default -> message.startsWith("failed to create typed patch object");
        };
    }

    /** The server validates a new object before it notices that the name is taken. */
    private static boolean isValidAsNew(KubernetesClient client, HasMetadata object) {
        try {
            client.resource(object).dryRun().create();
            return true;
        } catch (KubernetesClientException e) {
            return e.getCode() == HttpURLConnection.HTTP_CONFLICT;
        }
    }

    private static String reason(Status status) {
        var causes = status.getDetails() == null
                ? List.<StatusCause>of()
                : status.getDetails().getCauses();
        var fields = causes.stream()
                .filter(cause -> cause.getField() != null)
                .map(cause -> cause.getField() + ": " + withoutStructure(String.valueOf(cause.getMessage())))
                .distinct()
                .collect(Collectors.joining("; "));
        return fields.isEmpty() ? status.getMessage().lines().findFirst().orElse("") : fields;
    }

    /** A message can quote a whole pod template before it says what is wrong. */
    private static String withoutStructure(String message) {
        var line = message.lines().findFirst().orElse("");
        return line.length() > LONGEST_CAUSE || line.contains("}: ")
                ? line.replaceFirst("^Invalid value: .*?[\"}\\]]: (?=[^{}]*$)", "")
                : line;
    }

    /** Whether the object may be accepted once this other one, which comes before it, has been created or changed. */
    public boolean mayDependOn(HasMetadata other) {
        if (other instanceof CustomResourceDefinition definition) {
            return ApplySet.kind(object)
                    .equals(definition.getSpec().getNames().getKind() + "."
                            + definition.getSpec().getGroup());
        }
        return !immutable
                && !ObjectComparison.title(other).equals(ObjectComparison.title(object))
                && (OF_PODS.contains(other.getKind()) ? object.getKind().equals("Pod") : governs(other));
    }

    private boolean governs(HasMetadata other) {
        var scope = other.getKind().equals("Namespace")
                ? other.getMetadata().getName()
                : other.getMetadata().getNamespace();
        return ADMISSION.matcher(other.getKind()).matches()
                && (scope == null || scope.equals(object.getMetadata().getNamespace()));
    }

    public RefusedObject asFact(String owner) {
        return new RefusedObject(owner, ObjectComparison.title(object), reason, immutable, deleteCommand());
    }

    private String deleteCommand() {
        // The operator of a custom resource may delete data with it.
        if (!immutable || WITH_DATA.contains(object.getKind()) || object instanceof GenericKubernetesResource) {
            return "";
        }
        var metadata = object.getMetadata();
        // The name of an RBAC object may have characters that a shell interprets.
        if (!metadata.getName().matches("\\w[\\w.:-]*")) {
            return "";
        }
        return "kubectl " + (metadata.getNamespace() == null ? "" : "-n " + metadata.getNamespace() + " ") + "delete "
                + ApplySet.kind(object).toLowerCase(Locale.ROOT) + " " + metadata.getName()
                + (object.getKind().equals("StatefulSet") ? " --cascade=orphan" : "");
    }
}
