package dev.kubeone.steps.kubelet;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.steps.kubeadm.KubeletSettings;
import dev.kubeone.steps.render.Yaml;
import java.util.Base64;
import java.util.List;

/** The settings of the kubelet's CPU and memory managers. A kubelet refuses a checkpoint from other settings. */
final class ResourceManagers {
    private static final List<String> POLICIES = List.of("cpuManagerPolicy", "memoryManagerPolicy");
    private static final List<String> FIELDS = List.of(
            "cpuManagerPolicy",
            "memoryManagerPolicy",
            "cpuManagerPolicyOptions",
            "reservedSystemCPUs",
            "reservedMemory",
            "kubeReserved",
            "systemReserved");

    private ResourceManagers() {}

    /** @param report lines of a path and its base64 content, in the order in which the kubelet reads them */
    static List<CheckFact> facts(List<String> report) {
        var running = JsonNodeFactory.instance.objectNode();
        var inherited = JsonNodeFactory.instance.objectNode();
        for (var line : report) {
            var words = line.split(" ", 2);
            try {
                var fields = fields(new String(Base64.getDecoder().decode(words[1]), UTF_8));
                running.setAll(fields);
                if (!words[0].contains("/kubelet.conf.d/")) {
                    // The desired files reset these.
                    inherited.setAll(fields.remove(List.of("kubeReserved", "systemReserved")));
                } else if (!words[0].endsWith(KubeletSettings.PATH)) {
                    inherited.setAll(fields);
                }
            } catch (IllegalArgumentException e) {
                return List.of(CheckFact.of(
                        "kubelet." + CheckFact.UNKNOWN,
                        "the kubelet's configuration",
                        words[0] + " is not valid YAML"));
            }
        }
        return List.of(CheckFact.of(
                "kubelet.managers",
                running.removeNulls().toString(),
                inherited.removeNulls().toString()));
    }

    /** @param dropIn the desired content of the drop-in file */
    static boolean change(KubeletCheck.Facts facts, String dropIn) {
        var before = fields(facts.managers().map(KubeletCheck.Managers::running).orElse(""));
        var after = fields(
                facts.managers().map(KubeletCheck.Managers::withoutDropIn).orElse(""));
        after.setAll(fields(dropIn));
        return (active(before) || active(after)) && !before.equals(after);
    }

    private static boolean active(ObjectNode fields) {
        return POLICIES.stream()
                .anyMatch(policy -> !fields.path(policy).asText("none").equalsIgnoreCase("none"));
    }

    private static ObjectNode fields(String yaml) {
        return Yaml.read(yaml) instanceof ObjectNode all ? all.retain(FIELDS) : JsonNodeFactory.instance.objectNode();
    }
}
