package dev.kubeone.activities.kubernetes.machines;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.activities.kubernetes.nodes.NodeMetadataEdit;
import dev.kubeone.activities.kubernetes.objects.Fabric8Objects;
import dev.kubeone.activities.kubernetes.objects.ObjectApply;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import dev.kubeone.steps.kubernetes.machines.MachineProvisioner;
import dev.kubeone.steps.kubernetes.machines.Machines;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Implements {@link Machines} with the Fabric8 client. */
public record Fabric8Machines(ApiCalls api) implements Machines {
    private static final String KUBELET_CLIENT = "kubernetes.io/kube-apiserver-client-kubelet";

    /** The node annotation that makes machine-controller skip the drain. */
    private static final Map<String, String> WITHOUT_DRAIN = Map.of("kubermatic.io/skip-eviction", "true");

    /** The machine patch that makes Cluster API skip the drain. */
    private static final String MACHINE_WITHOUT_DRAIN =
            "{\"metadata\": {\"annotations\": {\"machine.cluster.x-k8s.io/exclude-node-draining\": \"\"}}}";

    @Override
    public List<MachineDeployment> deployments() {
        return api.call("list MachineDeployments", client -> new MachineReading(client).deployments());
    }

    @Override
    public boolean knowsClusterApi() {
        var group = MachineApi.CLUSTER_API.deployments().getGroup();
        return api.call("look up API group " + group, client -> client.getApiGroup(group) != null);
    }

    @Override
    public boolean apply(KubeObject deployment) {
        return api.call(
                "apply " + deployment.title(),
                client -> new ObjectApply(client)
                                .all(Fabric8Objects.typed(client, List.of(deployment)))
                                .changed()
                        > 0);
    }

    @Override
    public List<Difference> differences(KubeObject deployment) {
        return new Fabric8Objects(api).differences(List.of(deployment));
    }

    @Override
    public boolean delete(String name, boolean drains) {
        return api.call("delete MachineDeployment " + name, client -> {
            if (!drains) {
                leaveOutDrains(client, name);
            }
            // Foreground deletion keeps the MachineDeployment until its last machine is deleted.
            return MachineApi.find(client, name)
                    .filter(found -> !found.deployment()
                            .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                            .delete()
                            .isEmpty())
                    .isPresent();
        });
    }

    @Override
    public boolean scale(String name, int replicas) {
        return merge("scale", name, "{\"spec\": {\"replicas\": " + replicas + "}}");
    }

    @Override
    public boolean pause(String name, boolean paused) {
        return merge(paused ? "pause" : "resume", name, "{\"spec\": {\"paused\": " + paused + "}}");
    }

    @Override
    public boolean setKubelet(String name, String version) {
        return merge("upgrade", name, api -> api.settingKubelet(version));
    }

    @Override
    public boolean replaceAll(String name, String request) {
        return api.call("roll out MachineDeployment " + name, client -> {
            var found = MachineApi.find(client, name);
            found.ifPresent(each -> each.rollOut(request));
            return found.isPresent();
        });
    }

    private boolean merge(String what, String name, String patch) {
        return merge(what, name, api -> patch);
    }

    private boolean merge(String what, String name, Function<MachineApi, String> patch) {
        return api.call(
                what + " MachineDeployment " + name,
                client -> MachineApi.find(client, name)
                        .map(found -> found.deployment()
                                .patch(PatchContext.of(PatchType.JSON_MERGE), patch.apply(found.api())))
                        .isPresent());
    }

    private static void leaveOutDrains(KubernetesClient client, String name) {
        var deployments = new MachineReading(client)
                .deployments().stream().filter(each -> each.name().equals(name)).toList();
        for (var deployment : deployments) {
            for (var machine : deployment.machines()) {
                if (deployment.maker() == MachineProvisioner.CLUSTER_API) {
                    MachineApi.CLUSTER_API
                            .machine(client, deployment.namespace(), machine.name())
                            .patch(PatchContext.of(PatchType.JSON_MERGE), MACHINE_WITHOUT_DRAIN);
                } else {
                    machine.joined()
                            .ifPresent(node ->
                                    new NodeMetadataEdit(client, node.name()).set(Map.of(), WITHOUT_DRAIN, null));
                }
            }
        }
    }

    @Override
    public List<String> requestsToJoin() {
        return api.call(
                "list CertificateSigningRequests",
                client -> Pages.of(client.certificates().v1().certificateSigningRequests())
                        .filter(Fabric8Machines::waits)
                        .map(request -> request.getMetadata().getName())
                        .toList());
    }

    private static boolean waits(CertificateSigningRequest request) {
        return request.getSpec().getSignerName().equals(KUBELET_CLIENT)
                && (request.getStatus() == null
                        || request.getStatus().getConditions() == null
                        || request.getStatus().getConditions().isEmpty());
    }
}
