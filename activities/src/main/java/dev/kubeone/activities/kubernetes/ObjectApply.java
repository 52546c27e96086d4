package dev.kubeone.activities.kubernetes;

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

/** Server-side apply of many objects, in their order. */
final class ObjectApply {
    private static final int DEFINITION_SECONDS = 30;
    private static final int WEBHOOK_SECONDS = 60;

    private final KubernetesClient client;
    private final Set<String> uids = new HashSet<>();
    private int changed;

    ObjectApply(KubernetesClient client) {
        this.client = client;
    }

    /**
     * What was done.
     *
     * @param changed how many objects were created or changed
     * @param uids of all of them
     */
    record Result(int changed, Set<String> uids) {}

    /** Definitions of kinds are in force before anything else is applied. */
    Result all(List<HasMetadata> objects) {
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
        return new Result(changed, Set.copyOf(uids));
    }

    private void apply(HasMetadata object) {
        if (!Fabric8Objects.isServed(client, object)) {
            awaitDefinition(object);
        }
        try {
            var before = client.resource(object).get();
            var after = admitted(IgnoredFields.without(client, object, before));
            uids.add(after.getMetadata().getUid());
            // The server leaves the version alone where an apply changes nothing.
            changed += version(before).equals(version(after)) ? 0 : 1;
        } catch (KubernetesClientException e) {
            throw named(object, e);
        }
    }

    /** An admission webhook may have been deployed a moment ago, and its pod not be ready yet. */
    private HasMetadata admitted(HasMetadata object) {
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(WEBHOOK_SECONDS);
        while (true) {
            try {
                return client.resource(object)
                        .fieldManager(Fabric8ClusterApi.MANAGER)
                        .forceConflicts()
                        .serverSideApply();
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

    /** Whoever defines the kind may have been started a moment ago; a step that comes too early is tried again. */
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

    /** The server's message does not always say which object it is about. */
    private static KubernetesClientException named(HasMetadata object, KubernetesClientException e) {
        if (e.getStatus() == null) {
            return e;
        }
        var message = ObjectComparison.title(object) + ": " + e.getStatus().getMessage();
        return new KubernetesClientException(
                new StatusBuilder(e.getStatus()).withMessage(message).build());
    }
}
