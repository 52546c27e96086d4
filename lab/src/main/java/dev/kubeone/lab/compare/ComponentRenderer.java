package dev.kubeone.lab.compare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.helm.HelmTemplates;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.steps.addons.objects.Components;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Renders a component as a plan does, for the newest Kubernetes release and the documentation's example that deploys it.
 *
 * @param examples the directory {@code docs/examples}
 */
record ComponentRenderer(Path examples) {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String MINIMAL = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: example
            cloudProvider: {none: {}}
            controlPlane: {hosts: [{publicAddress: 192.0.2.11}]}
            """;

    List<KubeObject> render(Component component) {
        return render(component, component.upstream().cluster());
    }

    /** @param fields are merged into the cluster manifest; a null value removes a field */
    List<KubeObject> render(Component component, Map<String, ?> fields) {
        return new Components(new HelmTemplates())
                .of(manifest(component, fields), FileBundle.EMPTY).stream()
                        .filter(set -> set.name().equals(component.name()))
                        .findFirst()
                        .orElseThrow(() -> new BadInputException("the cluster manifest does not deploy "
                                + component.name() + ". Set " + component.wanted()
                                + " under upstream.cluster in its component.yaml."))
                        .objects();
    }

    private KubeOneCluster manifest(Component component, Map<String, ?> fields) {
        // Manifests resolves the YAML anchors of the examples, and requires a name.
        var tree = Manifests.parse(base(component) + "\nmetadata: {name: example}\n")
                .get(0)
                .tree()
                .deepCopy();
        tree.remove("metadata");
        var releases = KubernetesReleases.bundled().releases();
        tree.putObject("versions")
                .put("kubernetes", releases.get(releases.size() - 1).newest());
        merge(tree, YAML.valueToTree(fields));
        var reading = ManifestReader.of(tree.toString()).read();
        if (!reading.good()) {
            var problem = reading.problems().get(0);
            throw new BadInputException(
                    "the cluster manifest for %s is invalid at %s: %s. Correct upstream.cluster in its component.yaml."
                            .formatted(component.name(), problem.path(), problem.message()));
        }
        return reading.manifest();
    }

    private String base(Component component) {
        var field = component.conditions().get(0).field();
        if (field.startsWith("cloudProvider.")) {
            return example("providers/" + field.substring(field.indexOf('.') + 1) + ".yaml");
        }
        return field.startsWith("addons.") ? example("kubeone-addons.yaml") : MINIMAL;
    }

    private String example(String name) {
        return InputFiles.text(examples.resolve(name));
    }

    private static void merge(ObjectNode into, JsonNode fields) {
        for (var field : fields.properties()) {
            if (field.getValue().isNull()) {
                into.remove(field.getKey());
            } else if (field.getValue().isObject() && into.get(field.getKey()) instanceof ObjectNode existing) {
                merge(existing, field.getValue());
            } else {
                into.set(field.getKey(), field.getValue());
            }
        }
    }
}
