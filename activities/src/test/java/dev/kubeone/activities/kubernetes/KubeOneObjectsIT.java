package dev.kubeone.activities.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.activities.kubernetes.AddonCluster.Wanted;
import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.ApiConnection;
import dev.kubeone.activities.kubernetes.machines.Fabric8Machines;
import dev.kubeone.activities.kubernetes.objects.Fabric8Objects;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.steps.machines.WantedMachines;
import dev.kubeone.testing.NeedsLab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies manifests over objects as the original KubeOne creates them, on a real API server. */
@NeedsLab
class KubeOneObjectsIT {
    private static final String KUBECTL = "kubectl-client-side-apply";

    @TempDir
    private static Path folder;

    private static AddonCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = new AddonCluster(folder);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void forget() {
        cluster.forget();
    }

    @Test
    void aWorkloadKeepsItsIdentityAndLosesTheContainersOfKubeOnesVersion() {
        var wanted = deployment("web", "web", "new");
        create(labeled(deployment("web", "web", "old"), "shop"), KUBECTL);
        var before = cluster.uids(wanted);

        cluster.apply(Wanted.NOTHING.addon("shop", wanted));

        assertThat(cluster.uids(wanted)).isEqualTo(before);
        assertThat(cluster.tree(wanted).at("/spec/template/spec/containers").findValuesAsText("name"))
                .containsExactly("new");
    }

    @Test
    void aWorkloadWithAnotherSelectorIsRecreatedAsThePlanSays() {
        var wanted = deployment("metrics", "new", "server");
        create(labeled(deployment("metrics", "old", "server"), "shop"), KUBECTL);

        var plan = cluster.plan(Wanted.NOTHING.addon("shop", wanted));
        assertThat(plan.reasons()).contains("Deployment default/metrics is deleted and created again");
        cluster.apply(plan);

        assertThat(cluster.tree(wanted).at("/spec/selector/matchLabels/app").asText())
                .isEqualTo("new");
    }

    @Test
    void obsoleteObjectsOfOtherKindsArePrunedButNotAnOperatorsCopies() {
        var budget =
                "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: old, namespace: default}, spec: {minAvailable: 1}}";
        var copy = deployment("of-an-operator", "copy", "server");
        create(labeled(budget, "tools"), KUBECTL);
        create(labeled(copy, "tools"), "operator");

        var plan = cluster.plan(Wanted.NOTHING.addon("tools", deployment("tool", "tool", "server")));
        assertThat(plan.reasons()).contains("PodDisruptionBudget default/old").doesNotContain("of-an-operator");
        cluster.apply(plan);

        assertThat(cluster.find(budget)).isEmpty();
        assertThat(cluster.find(copy)).isPresent();
    }

    /** From 1.15, KubeOne uses server-side apply, with the same field manager as ours. */
    @Test
    void objectsThatKubeOneAppliedOnTheServerAreUpdatedRecreatedAndPruned() {
        var updated = deployment("updated", "updated", "new");
        var recreated = deployment("recreated", "new", "server");
        var obsolete = deployment("obsolete", "obsolete", "server");
        for (var old :
                List.of(deployment("updated", "updated", "old"), deployment("recreated", "old", "server"), obsolete)) {
            var typed = Fabric8Objects.typed(cluster.client(), List.of(labeled(old, "mall")))
                    .get(0);
            cluster.client().resource(typed).fieldManager("kubeone").serverSideApply();
        }
        var before = cluster.uids(updated);

        var plan = cluster.plan(Wanted.NOTHING.addon("mall", updated + "---\n" + recreated));
        assertThat(plan.reasons())
                .contains("Deployment default/recreated is deleted and created again", "default/obsolete");
        cluster.apply(plan);

        assertThat(cluster.uids(updated)).isEqualTo(before);
        assertThat(cluster.tree(updated).at("/spec/template/spec/containers").findValuesAsText("name"))
                .containsExactly("new");
        assertThat(cluster.tree(recreated).at("/spec/selector/matchLabels/app").asText())
                .isEqualTo("new");
        assertThat(cluster.find(obsolete)).isEmpty();
    }

    @Test
    void aWorkloadWithoutKubeOnesLabelIsNeverRecreated() {
        create(Manifests.parse(deployment("theirs", "old", "server")).get(0), KUBECTL);

        assertThat(cluster.plan(Wanted.NOTHING.addon("shop", deployment("theirs", "new", "server")))
                        .reasons())
                .contains("Deployment default/theirs cannot be updated");
    }

    /** machine-controller replaces the machines if the template changes. */
    @Test
    void theTemplateOfAMachineDeploymentDoesNotChange() {
        var api = new ApiCalls(new ApiConnection(cluster.client(), null));
        var controller = ComponentCatalog.bundled().find("machine-controller").orElseThrow();
        new Fabric8Objects(api).apply(Manifests.parse(controller.manifests().get("definitions.yaml")));
        // KubeOne serializes the unset fields of its Go types too.
        var existing = """
                apiVersion: cluster.k8s.io/v1alpha1
                kind: MachineDeployment
                metadata: {name: pool, namespace: kube-system}
                spec:
                  replicas: 2
                  minReadySeconds: 0
                  selector: {matchLabels: {workerset: pool}}
                  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
                  template:
                    metadata: {namespace: kube-system, labels: {workerset: pool, tier: web}}
                    spec:
                      metadata: {labels: {workerset: pool, tier: web}}
                      versions: {kubelet: 1.34.4}
                      providerSpec:
                        value:
                          cloudProvider: aws
                          operatingSystem: ubuntu
                          cloudProviderSpec:
                            {ami: "", instanceType: t3.medium, region: eu-west-1, tags: {kubernetes.io/cluster/demo: shared}}
                """;
        create(Manifests.parse(existing).get(0), "kubeone");
        var before = cluster.tree(existing).path("spec");
        var manifest = ManifestReader.of("""
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: demo
                versions: {kubernetes: 1.34.4}
                cloudProvider: {aws: {}}
                controlPlane: {hosts: [{publicAddress: 192.0.2.11}]}
                dynamicWorkers:
                  - name: pool
                    replicas: 2
                    providerSpec:
                      labels: {tier: web}
                      operatingSystem: ubuntu
                      cloudProviderSpec: {instanceType: t3.medium, region: eu-west-1}
                """).read().manifest();

        new Fabric8Machines(api).apply(WantedMachines.of(manifest).objects().get(0));

        assertThat(cluster.tree(existing).path("spec")).isEqualTo(before);
        assertThat(new Fabric8Machines(api).deployments()).singleElement().matches(pool -> pool.ours());
    }

    private static String deployment(String name, String selector, String container) {
        return """
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: NAME, namespace: default},
                 spec: {selector: {matchLabels: {app: APP}},
                   template: {metadata: {labels: {app: APP}}, spec: {containers: [{name: CONTAINER, image: web}]}}}}
                """.replace("NAME", name).replace("APP", selector).replace("CONTAINER", container);
    }

    private static KubeObject labeled(String yaml, String addon) {
        var object = Manifests.parse(yaml).get(0);
        ((ObjectNode) object.tree().path("metadata")).putObject("labels").put("kubeone.io/addon", addon);
        return object;
    }

    /** Creates the object without server-side apply. */
    private static void create(KubeObject object, String manager) {
        var client = cluster.client();
        var typed = Fabric8Objects.typed(client, List.of(object)).get(0);
        var group = typed.getApiVersion();
        var path = "/apis/" + group + "/namespaces/" + typed.getMetadata().getNamespace() + "/"
                + typed.getKind().toLowerCase(Locale.ROOT) + "s?fieldManager=" + manager;
        assertThat(client.raw(path, "POST", object.json())).contains(manager);
    }
}
