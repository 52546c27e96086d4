package dev.kubeone.model.manifest.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.model.manifest.ControlPlaneComponents;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.PodSettings;
import dev.kubeone.model.schema.Findings;
import dev.kubeone.model.schema.YamlTree;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs read a component's flags and version from its static pod, and expect one container there. */
final class PatchesKeepTheComponent implements Rule {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Pattern OWNED = Pattern.compile(
            "|/spec|/metadata(/name|/namespace)?|/spec/initContainers.*|/spec/containers(/[^/]*)?|/spec/containers/[^/]*/(command|args|image|name)(/.*)?");
    private static final String INSTEAD =
            "Set flags under extraArgs, and run other containers as their own static pod under files";

    @Override
    public String sentence() {
        return "A patch must be valid for its `type`, and must not add containers or change the component's command or image.";
    }

    @Override
    public List<String> fields() {
        return Stream.of("apiServer", "controllerManager", "scheduler", "etcd")
                .map(name -> "controlPlaneComponents." + name + ".patches")
                .toList();
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        cluster.controlPlaneComponents().byField().forEach((name, settings) -> {
            for (int i = 0; i < settings.patches().size(); i++) {
                var path = "controlPlaneComponents." + name + ".patches[" + i + "].patch";
                if (!findings.unread(path) && !settings.patches().get(i).patch().isEmpty()) {
                    check(
                            ControlPlaneComponents.program(name),
                            settings.patches().get(i),
                            path,
                            findings);
                }
            }
        });
    }

    private static void check(String container, PodSettings.Patch patch, String path, Findings findings) {
        if (YamlTree.parse(patch.patch(), new Findings()).isEmpty()) {
            findings.problem(path, "is not one valid YAML or JSON document", "");
            return;
        }
        JsonNode tree;
        try {
            tree = YAML.readTree(patch.patch());
        } catch (JsonProcessingException e) {
            findings.problem(
                    path,
                    "is not valid YAML or JSON: "
                            + e.getOriginalMessage().lines().findFirst().orElse(""),
                    "");
            return;
        }
        var json = patch.type().equals("json");
        if (json ? !tree.isArray() : !tree.isObject()) {
            findings.problem(
                    path, "a " + patch.type() + " patch must be a " + (json ? "list of operations" : "mapping"), "");
        } else if (json
                ? tree.valueStream()
                        .anyMatch(op -> OWNED.matcher(op.path("path").asText()).matches())
                : replaces(container, patch, tree.path("spec"))) {
            findings.problem(
                    path, "adds or replaces a container, or changes the command or image of " + container, INSTEAD);
        }
    }

    /** A merge patch replaces a list as a whole. */
    private static boolean replaces(String container, PodSettings.Patch patch, JsonNode spec) {
        return spec.has("initContainers")
                || (patch.type().equals("merge") && spec.has("containers"))
                || spec.path("containers")
                        .valueStream()
                        .anyMatch(each -> !each.path("name").asText().equals(container)
                                || Stream.of("command", "args", "image").anyMatch(each::has));
    }
}
