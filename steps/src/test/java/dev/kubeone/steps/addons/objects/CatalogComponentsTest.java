package dev.kubeone.steps.addons.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.components.ComponentCondition;
import dev.kubeone.catalog.objects.Images;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.steps.Example;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every catalog component renders what its component.yaml declares when a minimal manifest enables it. */
class CatalogComponentsTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern FLAG = Pattern.compile("\\.(enable|deploy)[A-Za-z]*$");
    private static final String REGISTRY = "registry.example.com:5000";

    static List<Component> components() {
        return ComponentCatalog.bundled().components();
    }

    @ParameterizedTest
    @MethodSource("components")
    void objectsMatchDefinition(Component component) {
        var manifest = manifest(component);
        var objects = Example.COMPONENTS.of(manifest, FileBundle.EMPTY).stream()
                .filter(set -> set.name().equals(component.name()))
                .flatMap(set -> set.objects().stream())
                .toList();

        assertThat(WantedComponents.of(manifest)).contains(component);
        assertThat(objects).extracting(KubeObject::key).isNotEmpty().doesNotHaveDuplicates();
        assertThat(component.ready())
                .as("ready lists every long-running workload")
                .map(workload -> component.namespace() + "/" + workload)
                .containsExactlyInAnyOrderElementsOf(objects.stream()
                        .filter(object -> object.kind().matches("DaemonSet|Deployment|StatefulSet"))
                        .map(KubeObject::key)
                        .toList());
        assertThat(objects).allSatisfy(CatalogComponentsTest::holdsTogether);
        assertThat(objects)
                .flatMap(object -> Stream.of("readinessProbe", "startupProbe")
                        .flatMap(probe -> object.tree().at("/spec/template").findValues(probe).stream())
                        .toList())
                .as("a pod is ready as soon as it works")
                .noneMatch(probe -> probe.has("initialDelaySeconds"));
        assertThat(component.images("1.34.4", REGISTRY).values())
                .as("images are named in component.yaml, and come from the manifest's registry")
                .containsAll(Images.of(objects));
    }

    @Test
    void namesOfKubeoneAreUnderstood() {
        var manifest = ManifestReader.of("""
                        apiVersion: kubeone.k8c.io/v1beta2
                        kind: KubeOneCluster
                        name: demo
                        versions: {kubernetes: 1.34.4}
                        cloudProvider: {none: {}}
                        clusterNetwork: {cni: {canal: {}}}
                        controlPlane: {hosts: [{publicAddress: 192.0.2.11}]}
                        addons:
                          addons:
                            - {name: cni-canal, params: {IFACE_REGEX: "en|eth1"}}
                            - {name: coredns-pdb, delete: true}
                        """).read().manifest();

        assertThat(Example.COMPONENTS.of(manifest, FileBundle.EMPTY))
                .noneMatch(set -> set.name().equals("coredns"))
                .anySatisfy(set -> assertThat(set.objects().stream()
                                .map(KubeObject::tree)
                                .toList()
                                .toString())
                        .contains("--iface-regex=en|eth1"));
    }

    /** Asserts that pod labels match the selector and that every mounted volume is defined. */
    private static void holdsTogether(KubeObject object) {
        var pod = object.tree().at("/spec/template");
        if (pod.isMissingNode()) {
            return;
        }
        var labels = pod.at("/metadata/labels");
        object.tree()
                .at("/spec/selector/matchLabels")
                .properties()
                .forEach(label -> assertThat(labels.path(label.getKey()))
                        .as(object + " is selected by " + label)
                        .isEqualTo(label.getValue()));
        Stream.of("containers", "initContainers")
                .flatMap(kind -> pod.path("spec").path(kind).findValues("volumeMounts").stream())
                .flatMap(mounts -> mounts.findValuesAsText("name").stream())
                .forEach(volume -> assertThat(pod.at("/spec/volumes").findValuesAsText("name"))
                        .as(object.toString())
                        .contains(volume));
    }

    /** Returns a minimal manifest that enables the component. A field that is a block is set to an empty block. */
    private static KubeOneCluster manifest(Component component) {
        var wanted = component.wanted();
        if (wanted.startsWith("cloudProvider.")) {
            return ProviderExamples.manifest(wanted.split("[. ]")[1], "1.34.4", REGISTRY);
        }
        if (wanted.equals("addons.addons[].name")) {
            return ProviderExamples.addons(REGISTRY);
        }
        var tree = (ObjectNode) read("""
                {"apiVersion": "kubeone.k8c.io/v1beta2", "kind": "KubeOneCluster", "name": "demo",
                 "versions": {"kubernetes": "1.34.4"}, "cloudProvider": {"none": {}},
                 "registryConfiguration": {"overwriteRegistry": "%s"},
                 "controlPlane": {"hosts": [{"publicAddress": "192.0.2.11"}]}}
                """.formatted(REGISTRY));
        component.conditions().stream()
                .filter(ComponentCondition::holds)
                .forEach(condition -> set(tree, condition.field()));
        if (wanted.startsWith("clusterNetwork.cni.cilium.")) {
            // Manifest validation also requires these settings.
            tree.withObject("/clusterNetwork/cni/cilium").put("kubeProxyReplacement", "strict");
            tree.withObject("/clusterNetwork/kubeProxy").put("skipInstallation", true);
            tree.withObject("/features/nodeLocalDNS").put("deploy", false);
        }
        if (component.name().equals("cilium")) {
            // Hubble's workloads are rendered only when it is enabled.
            tree.withObject("/clusterNetwork/cni/cilium").put("enableHubble", true);
        }
        if (!wanted.startsWith("clusterNetwork.cni")) {
            tree.withObject("/clusterNetwork/cni").putObject("external");
        }
        if (wanted.matches("(machineController|operatingSystemManager)\\..*")) {
            // Machine provisioning requires a cloud provider.
            tree.putObject("cloudProvider").putObject("hetzner");
        }
        return ManifestReader.of(tree.toString()).read().manifest();
    }

    private static void set(ObjectNode tree, String path) {
        var at = tree;
        var names = path.split("\\.");
        for (var n = 0; n < names.length - 1; n++) {
            at = at.withObject("/" + names[n]);
        }
        at.set(names[names.length - 1], read(FLAG.matcher(path).find() ? "true" : "{}"));
    }

    private static JsonNode read(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }
}
