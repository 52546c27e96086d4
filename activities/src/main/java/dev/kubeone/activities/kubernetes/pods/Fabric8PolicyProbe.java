package dev.kubeone.activities.kubernetes.pods;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.steps.kubernetes.pods.PolicyProbe;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A probe pod in a real cluster and the NetworkPolicy that denies its egress. The pod owns the policy, so deleting an
 * abandoned pod deletes the policy too.
 *
 * @param name of the policy, and the value of the pod's probe label
 */
record Fabric8PolicyProbe(ApiCalls api, String name, Pod pod) implements PolicyProbe {
    private static final String SYSTEM = ApiNames.SYSTEM;

    @Override
    public String uid() {
        return pod.getMetadata().getUid();
    }

    @Override
    public Optional<String> whyNotRunning() {
        return api.call("check the probe pod", client -> {
            var now = client.resource(pod).get();
            if (now == null) {
                return Optional.of("the pod was deleted");
            }
            return ProbePods.runs(now) ? Optional.empty() : Optional.of(new ProbePods(client).state(now));
        });
    }

    @Override
    public List<String> allowedBy() {
        return api.call(
                "list NetworkPolicies",
                client -> client.network().v1().networkPolicies().inNamespace(SYSTEM).list().getItems().stream()
                        .filter(policy -> policy.getSpec().getPolicyTypes().contains("Egress")
                                && !policy.getSpec().getEgress().isEmpty()
                                && selects(policy.getSpec().getPodSelector()))
                        .map(policy -> policy.getMetadata().getName())
                        .sorted()
                        .toList());
    }

    private boolean selects(LabelSelector selector) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels.entrySet().containsAll(selector.getMatchLabels().entrySet())
                && selector.getMatchExpressions().stream().allMatch(rule -> switch (rule.getOperator()) {
                    case "In" -> rule.getValues().contains(labels.get(rule.getKey()));
                    case "NotIn" -> !rule.getValues().contains(labels.get(rule.getKey()));
                    case "Exists" -> labels.containsKey(rule.getKey());
                    default -> !labels.containsKey(rule.getKey());
                });
    }

    @Override
    public void deny() {
        api.run("create a NetworkPolicy", client -> client.resource(policy()).create());
    }

    @Override
    public void allow() {
        api.run("delete the NetworkPolicy", client -> client.resource(policy()).delete());
    }

    @Override
    public void close() {
        allow();
        api.run(
                "delete the probe pod",
                client -> client.resource(pod).withGracePeriod(0).delete());
    }

    private NetworkPolicy policy() {
        return new NetworkPolicyBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(SYSTEM)
                .addNewOwnerReference()
                .withApiVersion("v1")
                .withKind("Pod")
                .withName(pod.getMetadata().getName())
                .withUid(uid())
                .endOwnerReference()
                .endMetadata()
                .withNewSpec()
                .withNewPodSelector()
                .addToMatchLabels(ProbeObjects.LABEL, name)
                .endPodSelector()
                .withPolicyTypes("Egress")
                .endSpec()
                .build();
    }
}
