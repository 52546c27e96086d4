package dev.kubeone.activities.kubernetes.cloud;

import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.model.facts.ProviderResource.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBindingBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;

/**
 * An admission policy that rejects new claims or load balancers until a deadline. The API server evaluates the deadline,
 * so the policy stops having an effect even if no worker is left to delete it.
 */
record CreationBlock(KubernetesClient client, Kind kind) {

    void create(Duration lifetime) {
        apply(policy(serverTime().plus(lifetime)));
        apply(binding());
    }

    /** Any rejection counts, because a controller's request would be rejected too. */
    boolean enforced() {
        try {
            client.resource(sample()).dryRun().create();
            return false;
        } catch (KubernetesClientException e) {
            if (e.getStatus() == null) {
                throw e;
            }
            return true;
        }
    }

    boolean delete() {
        var bound = !client.resource(binding()).delete().isEmpty();
        var defined = !client.resource(policy(Instant.EPOCH)).delete().isEmpty();
        return bound || defined;
    }

    /** The API server's clock may differ from the worker's. */
    private Instant serverTime() {
        var unsaved = new ValidatingAdmissionPolicyBindingBuilder(binding())
                .editMetadata()
                .withName(name() + "-clock")
                .endMetadata()
                .build();
        return Instant.parse(
                client.resource(unsaved).dryRun().create().getMetadata().getCreationTimestamp());
    }

    private void apply(HasMetadata object) {
        client.resource(object).fieldManager(ApiNames.MANAGER).forceConflicts().serverSideApply();
    }

    private String name() {
        return kind == Kind.VOLUME ? "kubeone-reset-volumes" : "kubeone-reset-load-balancers";
    }

    private ValidatingAdmissionPolicy policy(Instant until) {
        var expired = "timestamp(object.metadata.creationTimestamp) >= timestamp('" + until + "')";
        return new ValidatingAdmissionPolicyBuilder()
                .withNewMetadata()
                .withName(name())
                .endMetadata()
                .withNewSpec()
                .withFailurePolicy("Ignore")
                .withNewMatchConstraints()
                .addNewResourceRule()
                .withApiGroups("")
                .withApiVersions("v1")
                .withOperations("CREATE")
                .withResources(kind == Kind.VOLUME ? "persistentvolumeclaims" : "services")
                .endResourceRule()
                .endMatchConstraints()
                .addNewValidation()
                .withExpression(kind == Kind.VOLUME ? expired : "object.spec.type != 'LoadBalancer' || " + expired)
                .withMessage("the cluster is being reset; this policy expires at " + until)
                .withReason("Forbidden")
                .endValidation()
                .endSpec()
                .build();
    }

    private ValidatingAdmissionPolicyBinding binding() {
        return new ValidatingAdmissionPolicyBindingBuilder()
                .withNewMetadata()
                .withName(name())
                .endMetadata()
                .withNewSpec()
                .withPolicyName(name())
                .withValidationActions("Deny")
                .endSpec()
                .build();
    }

    private HasMetadata sample() {
        var metadata = new ObjectMetaBuilder()
                .withNamespace(ApiNames.SYSTEM)
                .withName(name())
                .build();
        if (kind == Kind.VOLUME) {
            return new PersistentVolumeClaimBuilder()
                    .withMetadata(metadata)
                    .withNewSpec()
                    .withAccessModes("ReadWriteOnce")
                    .withNewResources()
                    .addToRequests("storage", new Quantity("1Gi"))
                    .endResources()
                    .endSpec()
                    .build();
        }
        return new ServiceBuilder()
                .withMetadata(metadata)
                .withNewSpec()
                .withType("LoadBalancer")
                .addNewPort()
                .withPort(443)
                .endPort()
                .endSpec()
                .build();
    }
}
