package dev.kubeone.activities.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.activities.kubernetes.addons.Fabric8Sets;
import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.ApiConnection;
import dev.kubeone.activities.kubernetes.objects.Fabric8Objects;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.helm.HelmTemplates;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.facts.RefusedObject;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.addons.objects.ProviderExamples;
import dev.kubeone.steps.kubernetes.ClusterObjects;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests applying and pruning object sets against a real API server. */
@NeedsLab
class Fabric8SetsIT {
    /** The API server version. Use {@code lab/lab mirror-servers} to download other versions. */
    private static final String RELEASE = System.getProperty("kubeone.release", LoopbackApiServer.RELEASE);

    private static final String DEFINITION = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: pumps.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {kind: Pump, plural: pumps, singular: pump}
              versions:
                - name: v1
                  served: true
                  storage: true
                  schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            """;

    @TempDir
    private static Path folder;

    private static LoopbackApiServer server;
    private static KubernetesClient client;
    private static Fabric8Sets sets;

    @BeforeAll
    static void start() throws Exception {
        server = new LoopbackApiServer("v" + RELEASE, folder);
        client = server.client();
        sets = new Fabric8Sets(new ApiCalls(new ApiConnection(client, null)));
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        server.close();
    }

    private static List<KubeObject> configMaps(String namespace, String... names) {
        return List.of(names).stream()
                .map(name -> Manifests.parse("{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name
                                + ", namespace: " + namespace + "}, data: {a: b}}")
                        .get(0))
                .toList();
    }

    private static List<String> inNamespace(String namespace) {
        return client.configMaps().inNamespace(namespace).list().getItems().stream()
                .map(each -> each.getMetadata().getName())
                .toList();
    }

    @Test
    void defaultStorageClassesAreListedWithTheirOwner() {
        var text =
                "{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: example.com/disk, metadata: {name: %s}}";
        var marked = ", annotations: {storageclass.kubernetes.io/is-default-class: 'true'}";
        var objects = new Fabric8Objects(new ApiCalls(new ApiConnection(client, null)));
        objects.apply(Manifests.parse(text.formatted("plain") + "\n---\n" + text.formatted("unmanaged" + marked)));
        apply("classes", Manifests.parse(text.formatted("managed" + marked)));

        assertThat(objects.defaultStorageClasses())
                .contains(
                        new ClusterObjects.DefaultClass("managed", true),
                        new ClusterObjects.DefaultClass("unmanaged", false))
                .noneMatch(each -> each.name().equals("plain"));
    }

    private static final String RELEASED = """
            {apiVersion: v1, kind: ConfigMap, metadata: {name: released, namespace: default}, data: {version: V}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: released, namespace: default}
            spec:
              selector: {matchLabels: {version: V}}
              template: {metadata: {labels: {version: V}}, spec: {containers: [{name: web, image: web}]}}
            ---
            apiVersion: batch/v1
            kind: Job
            metadata: {name: released, namespace: default}
            spec: {template: {spec: {restartPolicy: Never, containers: [{name: seed, image: "seed:V"}]}}}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: released, namespace: default}
            spec: {accessModes: [ReadWriteOnce], storageClassName: V, resources: {requests: {storage: 1Gi}}}
            """;

    private static List<RefusedObject> refused(String set, String objects) {
        return sets.compare(Map.of(set, Manifests.parse(objects)), List.of(), Set.of())
                .refused();
    }

    @Test
    void changesToImmutableFieldsAreRefusedBeforeAnyObjectChanges() {
        apply("released", Manifests.parse(RELEASED.replaceAll("\\bV\\b", "one")));
        var next = RELEASED.replaceAll("\\bV\\b", "two");

        assertThat(refused("released", next))
                .allMatch(RefusedObject::immutable)
                .satisfiesExactly(
                        deployment -> assertThat(deployment.reason() + "; " + deployment.delete())
                                .isEqualTo(
                                        "spec.selector: field is immutable; kubectl -n default delete deployment.apps released"),
                        job -> assertThat(job.reason() + "; " + job.delete())
                                .isEqualTo(
                                        "spec.template: field is immutable; kubectl -n default delete job.batch released"),
                        claim -> assertThat(claim.delete()).as("it has data").isEmpty());
        assertThat(client.configMaps()
                        .inNamespace("default")
                        .withName("released")
                        .get()
                        .getData())
                .containsEntry("version", "one");

        client.apps().deployments().inNamespace("default").withName("released").delete();
        client.batch().v1().jobs().inNamespace("default").withName("released").delete();
        assertThat(refused("released", next))
                .extracting(RefusedObject::object)
                .containsExactly("PersistentVolumeClaim default/released");
    }

    @Test
    void aNameThatAShellWouldInterpretIsInNoCommand() {
        var binding = """
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: "shop;admin"},
                 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %s}}
                """;
        apply("bound", Manifests.parse(binding.formatted("view")));

        assertThat(refused("bound", binding.formatted("edit")))
                .singleElement()
                .satisfies(
                        each -> assertThat(each.immutable()).isTrue(),
                        each -> assertThat(each.delete()).isEmpty());
    }

    @Test
    void invalidNewObjectsAreRefusedUnlessTheRunCreatesWhatTheyNeed() {
        var strict = DEFINITION
                .replace("pump", "valve")
                .replace("Pump", "Valve")
                .replace("x-kubernetes-preserve-unknown-fields: true", "properties: {FIELD: {type: string}}");
        apply("valves", Manifests.parse(strict.replace("FIELD", "size")));
        var valve =
                "{apiVersion: example.com/v1, kind: Valve, metadata: {name: a, namespace: default}, color: red}\n---\n";
        var later = """
                {apiVersion: v1, kind: Namespace, metadata: {name: later}}
                ---
                {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: later}}
                ---
                {apiVersion: example.com/v1, kind: Unknown, metadata: {name: a, namespace: default}}
                ---
                {apiVersion: v1, kind: Service, metadata: {name: invalid, namespace: default}, spec: {ports: [{port: 99999}]}}
                ---
                """;

        assertThat(refused("valves", valve + later + strict.replace("FIELD", "size")))
                .noneMatch(RefusedObject::immutable)
                .extracting(RefusedObject::object)
                .containsExactly("Valve default/a", "Service default/invalid");
        assertThat(refused("valves", valve + strict.replace("FIELD", "color"))).isEmpty();
    }

    @Test
    void whatLeftTheSetGoesAndNothingElse() {
        client.configMaps()
                .inNamespace("default")
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("foreign")
                        .endMetadata()
                        .build())
                .create();
        apply("other", configMaps("default", "o"));

        assertThat(apply("shop", configMaps("default", "a", "b", "c"))).isEqualTo(3);
        assertThat(apply("shop", configMaps("default", "a", "b", "c")))
                .as("a second time changes nothing")
                .isZero();
        copyWithLabels("a", "copied");
        assertThat(differences("shop", configMaps("default", "a")))
                .containsExactlyInAnyOrder(
                        Difference.unwanted("ConfigMap default/b"), Difference.unwanted("ConfigMap default/c"));
        assertThat(apply("shop", configMaps("default", "a"))).isEqualTo(2);
        assertThat(inNamespace("default")).containsExactlyInAnyOrder("a", "copied", "foreign", "o");
        assertThat(new ApiReading(client).facts().components()).contains("shop", "other");

        assertThat(remove("shop")).isEqualTo(1);
        assertThat(inNamespace("default")).containsExactlyInAnyOrder("copied", "foreign", "o");
        assertThat(new ApiReading(client).facts().components()).doesNotContain("shop");
    }

    /** Copies the labels to a new object, as "kubectl expose" does. */
    private static void copyWithLabels(String name, String copy) {
        var labels = client.configMaps()
                .inNamespace("default")
                .withName(name)
                .require()
                .getMetadata()
                .getLabels();
        assertThat(labels).isNotEmpty();
        client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName(copy)
                        .withNamespace("default")
                        .withLabels(labels)
                        .endMetadata()
                        .build())
                .create();
    }

    /** An unchanged object is detected from the last apply. All other objects need a server-side dry run. */
    @Test
    void theServerIsAskedWhatAnApplyWouldDoOnlyWhereSomethingDiffers() {
        apply("asked", deployment("nginx:1", "--a", "--b"));
        var asked = dryRuns();

        assertThat(differences("asked", deployment("nginx:1", "--a", "--b"))).isEmpty();
        assertThat(dryRuns()).isEqualTo(asked);

        assertThat(differences("asked", deployment("nginx:2", "--a", "--b")))
                .containsExactly(Difference.of(
                        "Deployment default/web: spec.template.spec.containers[0].image", "nginx:1", "nginx:2"));
        assertThat(differences("asked", deployment("nginx:1", "--a"))).hasSize(1);
        assertThat(dryRuns()).isEqualTo(asked + 2);

        client.apps()
                .deployments()
                .inNamespace("default")
                .withName("web")
                .edit(there -> new DeploymentBuilder(there)
                        .editSpec()
                        .editTemplate()
                        .editSpec()
                        .editFirstContainer()
                        .withImage("nginx:3")
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build());
        assertThat(differences("asked", deployment("nginx:1", "--a", "--b")))
                .singleElement()
                .extracting(Difference::is)
                .asString()
                .startsWith("nginx:3");
        remove("asked");
    }

    private static List<KubeObject> deployment(String image, String... arguments) {
        return Manifests.parse("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web, namespace: default, labels: {app: web}}
                spec:
                  replicas: 2
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}}
                    spec:
                      containers:
                        - name: web
                          image: IMAGE
                          args: [ARGUMENTS]
                          ports: [{containerPort: 80, protocol: TCP}]
                          resources: {requests: {cpu: 100m}}
                """.replace("IMAGE", image).replace("ARGUMENTS", String.join(", ", arguments)));
    }

    /** Reads the number of dry runs from the API server's metrics. */
    private static long dryRuns() {
        return client.raw("/metrics")
                .lines()
                .filter(line -> line.startsWith("apiserver_request_total{") && line.contains("dry_run=\"All\""))
                .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    @Test
    void definitionsAreInForceBeforeTheirObjectsComeAndGoAfterThem() {
        var objects = Manifests.parse(
                "{apiVersion: example.com/v1, kind: Pump, metadata: {name: p, namespace: default}, spec: {on: true}}\n---\n"
                        + DEFINITION);

        assertThat(apply("pumps", objects)).isEqualTo(2);
        assertThat(apply("pumps", objects)).isZero();
        assertThat(differences("pumps", objects)).isEmpty();
        assertThat(remove("pumps")).isEqualTo(2);
    }

    /** The API server does not establish a definition while another one has its kind. */
    @Test
    void anApplyThatEndsWithADefinitionWaitsUntilItIsEstablished() {
        var first = DEFINITION.replace("example.com", "waits.example.com");
        apply("first", Manifests.parse(first));

        var second =
                CompletableFuture.supplyAsync(() -> apply("second", Manifests.parse(first.replace("pump", "valve"))));

        assertThatThrownBy(() -> second.get(3, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        remove("first");
        assertThat(second.join()).isOne();
        assertThat(client.raw("/apis/waits.example.com/v1/valves")).contains("PumpList");
        remove("second");
    }

    @Test
    void whatTheServerRefusesIsNamed() {
        var bad = Manifests.parse("{apiVersion: v1, kind: Service, metadata: {name: s, namespace: default}, spec: {}}");

        assertThatThrownBy(() -> apply("bad", bad)).hasMessageContaining("Service default/s: ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "external: {}",
                "canal: {}",
                "cilium: {enableHubble: true}",
                "flannel: {backend: host-gw, mtu: 1400}"
            })
    void componentsOfTheCatalogAreAcceptedAndStayAsTheyAre(String network) {
        var manifest = ManifestReader.of("""
                        apiVersion: kubeone.k8c.io/v1beta2
                        kind: KubeOneCluster
                        name: demo
                        versions: {kubernetes: RELEASE}
                        cloudProvider: {none: {}}
                        clusterNetwork: {cni: {NETWORK}}
                        controlPlane: {hosts: [{publicAddress: 192.0.2.11}, {publicAddress: 192.0.2.12}, {publicAddress: 192.0.2.13}]}
                        """.replace("NETWORK", network).replace("RELEASE", RELEASE))
                .read()
                .manifest();
        var components = new Components(new HelmTemplates()).of(manifest, FileBundle.EMPTY);
        var dns = client.apps().deployments().inNamespace("kube-system").resource(ofKubeadm());
        dns.serverSideApply();

        assertThat(components)
                .isNotEmpty()
                .hasSizeLessThanOrEqualTo(
                        ComponentCatalog.bundled().components().size());
        assertThat(components).allSatisfy(set -> {
            assertThat(apply(set.name(), set.objects())).as(set.name()).isPositive();
            assertThat(apply(set.name(), set.objects())).as(set.name()).isZero();
            assertThat(differences(set.name(), set.objects())).as(set.name()).isEmpty();
        });

        components.forEach(set -> remove(set.name()));
        assertThat(dns.get()).as("what kubeadm made is not taken away").isNotNull();
        dns.delete();
    }

    static List<String> providers() {
        return ProviderExamples.names();
    }

    @ParameterizedTest
    @MethodSource("providers")
    void whatAProviderGetsIsAcceptedAndStaysAsItIs(String provider) {
        acceptedAndStay(ProviderExamples.manifest(provider, RELEASE, ""), "cloudProvider.");
    }

    @Test
    void whatIsAskedForByNameIsAcceptedAndStaysAsItIs() {
        acceptedAndStay(ProviderExamples.addons(""), "addons.");
    }

    private static void acceptedAndStay(KubeOneCluster manifest, String wantedBy) {
        var names = WantedComponents.of(manifest).stream()
                .filter(component -> component.wanted().startsWith(wantedBy))
                .flatMap(component -> Stream.concat(Stream.of(component.name()), component.needs().stream()))
                .toList();
        var components = new Components(new HelmTemplates())
                .of(manifest, FileBundle.EMPTY).stream()
                        .filter(set -> names.contains(set.name()))
                        .toList();

        assertThat(components).isNotEmpty().allSatisfy(set -> {
            assertThat(apply(set.name(), set.objects())).as(set.name()).isPositive();
            assertThat(apply(set.name(), set.objects())).as(set.name()).isZero();
            assertThat(differences(set.name(), set.objects())).as(set.name()).isEmpty();
        });

        // Remove in reverse order, so that snapshot classes are deleted before their CRD.
        for (var n = components.size() - 1; n >= 0; n--) {
            remove(components.get(n).name());
        }
    }

    /** The kubeadm Deployment that a component extends. */
    private static Deployment ofKubeadm() {
        return new DeploymentBuilder()
                .withNewMetadata()
                .withName("coredns")
                .endMetadata()
                .withNewSpec()
                .withNewSelector()
                .addToMatchLabels("k8s-app", "kube-dns")
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .addToLabels("k8s-app", "kube-dns")
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("coredns")
                .withImage("registry.k8s.io/coredns/coredns:v1.12.1")
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    /** Returns how many objects were created, changed or deleted. */
    private static int apply(String set, List<KubeObject> objects) {
        var changes = sets.applyAndPrune(Map.of(set, objects), Set.of());
        return changes.applied() + changes.pruned().deleted();
    }

    private static int remove(String set) {
        return sets.prune(List.of(set), Set.of(), Set.of()).deleted();
    }

    private static List<Difference> differences(String set, List<KubeObject> objects) {
        var comparison = sets.compare(Map.of(set, objects), List.of(), Set.of());
        return Stream.concat(
                        comparison.differences().get(set).stream(),
                        comparison.leftovers().stream().map(leftover -> Difference.unwanted(leftover.title())))
                .toList();
    }
}
