package dev.kubeone.activities.kubernetes.objects;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** Applies objects in order with server-side apply. */
public final class ObjectApply {
    private static final int DEFINITION_SECONDS = 30;
    private static final int WEBHOOK_SECONDS = 60;

    private final KubernetesClient client;
    private final Set<String> uids = new HashSet<>();
    private int changed;

    public ObjectApply(KubernetesClient client) {
        this.client = client;
    }

    /**
     * The result of an apply.
     *
     * @param changed the number of objects that were created or changed
     * @param uids the UIDs of all applied objects
     */
    public record Result(int changed, Set<String> uids) {}

    /** Waits for CRDs to be established before applying other objects, and before returning. */
    public Result all(List<HasMetadata> objects) {
        var definitions = new ArrayList<HasMetadata>();
        for (var object : objects) {
            if (object instanceof CustomResourceDefinition) {
                definitions.add(object);
            } else {
                definitions.forEach(this::awaitEstablished);
                definitions.clear();
            }
            apply(object);
        }
        definitions.forEach(this::awaitEstablished);
        return new Result(changed, Set.copyOf(uids));
    }

    private void apply(HasMetadata object) {
        if (!Fabric8Objects.isServed(client, object)) {
            awaitDefinition(object);
        }
        try {
            var before = AnyName.resource(client, object).get();
            if (before != null) {
                new KubeOneObjects(client).takeOver(before, object);
            }
            var after = admitted(IgnoredFields.without(client, object, before));
            uids.add(after.getMetadata().getUid());
            // The resource version does not change if the apply is a no-op.
            changed += version(before).equals(version(after)) ? 0 : 1;
        } catch (KubernetesClientException e) {
            throw named(object, e);
        }
    }

    /** Retries webhook failures, because the pod of a newly deployed admission webhook may not be ready yet. */
    private HasMetadata admitted(HasMetadata object) {
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WEBHOOK_SECONDS);
        while (true) {
            try {
                return AnyName.apply(client, object);
            } catch (KubernetesClientException e) {
                if (!String.valueOf(e.getMessage()).contains("failed calling webhook")
                        || System.nanoTime() > deadline) {
                    throw e;
                }
            }
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            if (Thread.currentThread().isInterrupted()) {
                throw new KubernetesClientException("interrupted while waiting for a webhook");
            }
        }
    }

    /** The controller that registers the kind may have just started. If this wait times out, the step is retried. */
    private void awaitDefinition(HasMetadata object) {
        var definition = client.apiextensions()
                .v1()
                .customResourceDefinitions()
                .informOnCondition(all -> all.stream().anyMatch(each -> established(each) && defines(each, object)));
        try {
            definition.get(DEFINITION_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new KubernetesClientException(
                    ObjectComparison.title(object) + ": its kind is not defined in the cluster yet", e);
        } catch (ExecutionException e) {
            throw KubernetesClientException.launderThrowable(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw KubernetesClientException.launderThrowable(e);
        } finally {
            definition.cancel(true);
        }
    }

    private static boolean defines(CustomResourceDefinition definition, HasMetadata object) {
        return definition.getSpec().getNames().getKind().equals(object.getKind())
                && object.getApiVersion().startsWith(definition.getSpec().getGroup() + "/");
    }

    private void awaitEstablished(HasMetadata definition) {
        client.apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName(definition.getMetadata().getName())
                .waitUntilCondition(ObjectApply::established, DEFINITION_SECONDS, TimeUnit.SECONDS);
    }

    private static boolean established(CustomResourceDefinition definition) {
        return definition != null
                && definition.getStatus() != null
                && definition.getStatus().getConditions() != null
                && definition.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Established")
                                && condition.getStatus().equals("True"));
    }

    private static String version(HasMetadata object) {
        return object == null ? "" : object.getMetadata().getResourceVersion();
    }

    /** Adds the object's name, which the server's message does not always include. */
    private static KubernetesClientException named(HasMetadata object, KubernetesClientException e) {
        if (e.getStatus() == null) {
            return e;
        }
        var message = ObjectComparison.title(object) + ": " + e.getStatus().getMessage();
        return new KubernetesClientException(
                new StatusBuilder(e.getStatus()).withMessage(message).build());
    }
}
