package dev.kubeone.activities.kubernetes.workloads;

import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.activities.kubernetes.pods.PodDiagnosis;
import dev.kubeone.activities.kubernetes.pods.PodDryRun;
import dev.kubeone.model.facts.Symptom;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.RuleWithOperations;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfig;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds admission webhooks that block cluster operations. */
record WebhookReading(KubernetesClient client) {
    private record Webhook(
            String name,
            String of,
            String failurePolicy,
            WebhookClientConfig server,
            List<RuleWithOperations> rules,
            LabelSelector namespaces,
            LabelSelector objects) {

        static Webhook of(String configuration, ValidatingWebhook hook) {
            return new Webhook(
                    hook.getName(),
                    "ValidatingWebhookConfiguration " + configuration,
                    hook.getFailurePolicy(),
                    hook.getClientConfig(),
                    hook.getRules(),
                    hook.getNamespaceSelector(),
                    hook.getObjectSelector());
        }

        static Webhook of(String configuration, MutatingWebhook hook) {
            return new Webhook(
                    hook.getName(),
                    "MutatingWebhookConfiguration " + configuration,
                    hook.getFailurePolicy(),
                    hook.getClientConfig(),
                    hook.getRules(),
                    hook.getNamespaceSelector(),
                    hook.getObjectSelector());
        }

        /** Nodes, pods and Secrets are core objects, and all node operations depend on them. */
        boolean refusesCoreObjects() {
            return !"Ignore".equals(failurePolicy)
                    && server.getService() != null
                    && rules.stream()
                            .anyMatch(rule -> rule.getApiGroups().stream().anyMatch(List.of("", "*")::contains));
        }

        boolean checksNewPods() {
            return !"Ignore".equals(failurePolicy)
                    && server.getService() != null
                    && rules.stream()
                            .anyMatch(rule -> names(rule.getApiGroups(), "")
                                    && names(rule.getResources(), "pods")
                                    && names(rule.getOperations(), "CREATE"));
        }

        private static boolean names(List<String> values, String value) {
            return values.contains(value) || values.contains("*") || values.contains("*/*");
        }

        String text() {
            var service = server.getService();
            return "webhook " + name + " of " + of + " (service " + service.getNamespace() + "/" + service.getName()
                    + ")";
        }
    }

    List<String> withoutServer() {
        return all().filter(Webhook::refusesCoreObjects)
                .filter(webhook -> !answered(webhook.server()))
                .map(Webhook::text)
                .sorted()
                .toList();
    }

    /** A webhook with ready pods can still fail if its certificate has expired or the API server cannot reach it. */
    List<Symptom> symptoms() {
        if (all().findAny().isEmpty()) {
            return List.of();
        }
        var remediation =
                "repair the webhook's server or its caBundle, or delete its configuration: kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations";
        var silent = withoutServer().stream()
                .map(webhook -> new Symptom(
                        webhook,
                        webhook + " has no ready pods, so the API server rejects the requests that it matches",
                        remediation))
                .toList();
        return silent.isEmpty()
                ? new PodDryRun(client)
                                .failingWebhook()
                                .map(why -> new Symptom(
                                        "webhook",
                                        "the API server rejects new pods: " + PodDiagnosis.brief(why),
                                        remediation))
                                .stream()
                                .toList()
                : silent;
    }

    List<String> onOneNode() {
        return all().filter(Webhook::checksNewPods)
                .flatMap(webhook -> onlyNode(webhook).map(node -> webhook.text() + " on node " + node).stream())
                .sorted()
                .toList();
    }

    /** Returns the node if all of the webhook's pods run on one node and the webhook intercepts those pods. */
    private Optional<String> onlyNode(Webhook webhook) {
        var namespace = webhook.server().getService().getNamespace();
        var servers = ready(webhook.server())
                .filter(endpoint -> endpoint.getTargetRef() != null && endpoint.getNodeName() != null)
                .toList();
        var nodes = servers.stream().map(Endpoint::getNodeName).distinct().toList();
        if (nodes.size() != 1
                || Pages.of(client.namespaces().withLabelSelector(webhook.namespaces()))
                        .noneMatch(each -> each.getMetadata().getName().equals(namespace))) {
            return Optional.empty();
        }
        var checked = Pages.of(client.pods().inNamespace(namespace).withLabelSelector(webhook.objects()))
                .map(pod -> pod.getMetadata().getName())
                .toList();
        return servers.stream()
                        .allMatch(endpoint ->
                                checked.contains(endpoint.getTargetRef().getName()))
                ? Optional.of(nodes.get(0))
                : Optional.empty();
    }

    private Stream<Webhook> all() {
        var admission = client.admissionRegistration().v1();
        var validating = admission.validatingWebhookConfigurations().list().getItems().stream()
                .flatMap(each -> each.getWebhooks().stream()
                        .map(hook -> Webhook.of(each.getMetadata().getName(), hook)));
        var mutating = admission.mutatingWebhookConfigurations().list().getItems().stream()
                .flatMap(each -> each.getWebhooks().stream()
                        .map(hook -> Webhook.of(each.getMetadata().getName(), hook)));
        return Stream.concat(validating, mutating);
    }

    private boolean answered(WebhookClientConfig server) {
        return ready(server).findAny().isPresent();
    }

    private Stream<Endpoint> ready(WebhookClientConfig server) {
        var service = server.getService();
        return client
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace(service.getNamespace())
                .withLabel("kubernetes.io/service-name", service.getName())
                .list()
                .getItems()
                .stream()
                .flatMap(slice -> slice.getEndpoints().stream())
                .filter(endpoint -> endpoint.getConditions() == null
                        || !Boolean.FALSE.equals(endpoint.getConditions().getReady()));
    }
}
