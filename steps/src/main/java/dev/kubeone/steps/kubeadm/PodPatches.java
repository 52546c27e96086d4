package dev.kubeone.steps.kubeadm;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.manifest.ControlPlaneComponents;
import dev.kubeone.model.manifest.Kubeadm;
import dev.kubeone.model.manifest.PodSettings;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.files.WantedFile;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.proxy.HostProxy;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.steps.step.InputFamily;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kubeadm patches of the static pods: those of the manifest, and generated ones for what kubeadm's configuration
 * cannot express. A customized pod also gets an annotation with digests of its settings, which shows drift and restarts
 * the pod when a file changes.
 */
public final class PodPatches {
    /** Must agree with patches.sh. */
    static final String DIRECTORY = "/var/lib/kubeone/patches";

    /** Observers report its value among the component's flags. */
    public static final String ANNOTATION = "kubeone.io/settings";

    /** Observers add it to the annotation of a pod into which kubeadm has copied the proxy variables of its own environment. */
    public static final String COPIED_PROXY = "proxy.copied";

    private static final int DIGITS = 10;

    /** @param kubeadmPatch "n" is the content of the nth patch and "n__NAME" is its file name */
    public record Inputs(InputFamily kubeadmPatch) {
        public static final Inputs NONE = new Inputs(InputFamily.NONE);
    }

    private PodPatches() {}

    public static Inputs inputs(ClusterView view, HostView host) {
        var values = new TreeMap<String, String>();
        files(view, host).forEach((name, content) -> {
            var number = values.size() / 2;
            values.put(String.valueOf(number), content);
            values.put(number + "__NAME", name);
        });
        return new Inputs(new InputFamily(values));
    }

    /** Returns the contents by file name. kubeadm applies them in the order of their names. */
    static Map<String, String> files(ClusterView view, HostView host) {
        var files = new TreeMap<String, String>();
        if (!host.controlPlane()) {
            return files;
        }
        view.manifest().controlPlaneComponents().byField().forEach((field, settings) -> {
            var program = ControlPlaneComponents.program(field);
            var operations = operations(program, settings);
            if (!operations.isEmpty()) {
                files.put(program + "0+json.json", Yaml.tree(operations).toString());
            }
            var proxy = proxy(view, host, program);
            if (!proxy.isEmpty()) {
                var container = new TreeMap<>(Map.of("name", program, "env", proxy));
                files.put(
                        program + "0proxy+strategic.json",
                        Yaml.tree(Map.of("spec", Map.of("containers", List.of(container))))
                                .toString());
            }
            for (int n = 0; n < settings.patches().size(); n++) {
                var patch = settings.patches().get(n);
                files.put(program + "1-" + (1000 + n) + "+" + patch.type() + ".yaml", patch.patch());
            }
            var annotation = annotation(view, host, program);
            if (!annotation.isEmpty()) {
                files.put(
                        program + "2+strategic.json",
                        Yaml.tree(Map.of("metadata", Map.of("annotations", Map.of(ANNOTATION, annotation))))
                                .toString());
            }
        });
        return files;
    }

    /** Returns the proxy variables, except those that {@code extraEnvs} sets. */
    private static List<Map<String, String>> proxy(ClusterView view, HostView host, String program) {
        if (!program.equals(ComponentFlags.API_SERVER)) {
            return List.of();
        }
        var variables = new TreeMap<>(new HostProxy(view.manifest(), host).ofApiServer());
        ComponentArguments.settings(view.manifest(), program)
                .extraEnvs()
                .forEach(own -> variables.remove(own.name().toUpperCase(Locale.ROOT)));
        return Yaml.arguments(variables);
    }

    /**
     * Before 1.35, kubeadm sorts the values of a repeated flag, so its configuration has only the first. It has no field
     * for etcd's volumes.
     */
    private static List<Map<String, Object>> operations(String program, PodSettings settings) {
        var operations = new ArrayList<Map<String, Object>>();
        var seen = new HashSet<String>();
        for (var flag : settings.extraArgs()) {
            if (!seen.add(flag.name())) {
                operations.add(append("/spec/containers/0/command", "--" + flag.name() + "=" + flag.value()));
            }
        }
        for (var volume :
                program.equals(ComponentFlags.ETCD) ? settings.extraVolumes() : List.<PodSettings.Volume>of()) {
            var source = Yaml.fields().put("path", volume.hostPath()).put("type", volume.pathType());
            operations.add(append(
                    "/spec/volumes",
                    Yaml.fields()
                            .put("name", volume.name())
                            .put("hostPath", source)
                            .map()));
            operations.add(append(
                    "/spec/containers/0/volumeMounts",
                    Yaml.fields()
                            .put("name", volume.name())
                            .put("mountPath", volume.mountPath())
                            .put("readOnly", volume.readOnly())
                            .map()));
        }
        return operations;
    }

    private static Map<String, Object> append(String list, Object value) {
        return Yaml.fields()
                .put("op", "add")
                .put("path", list + "/-")
                .put("value", value)
                .map();
    }

    /** Returns a value such as "extraVolumes.3f2a…,files.9c01…", or "" for a pod without such settings. */
    static String annotation(ClusterView view, HostView host, String program) {
        var settings = ComponentArguments.settings(view.manifest(), program);
        var kubeadm = view.manifest().kubeadm();
        var parts = new TreeMap<String, List<?>>();
        parts.put("extraArgs", settings.extraArgs());
        // The flags of the other components are remembered on the host; see program-flags.sh.
        parts.put(
                "flags",
                program.equals(ComponentFlags.ETCD)
                        ? settings.flags().keySet().stream().toList()
                        : List.of());
        parts.put("extraEnvs", settings.extraEnvs());
        parts.put("extraVolumes", settings.extraVolumes());
        parts.put("patches", settings.patches());
        parts.put("proxy", proxy(view, host, program));
        parts.put("kubeadm", kubeadm.equals(Kubeadm.DEFAULTS) ? List.of() : List.of(kubeadm));
        parts.put(
                "files",
                WantedFile.on(view, host).stream()
                        .filter(file -> file.readers().contains(program))
                        .map(file -> file.file().path() + " " + file.id())
                        .toList());
        return parts.entrySet().stream()
                .filter(part -> !part.getValue().isEmpty())
                .map(part -> part.getKey() + "."
                        + Sha256.hex(Yaml.tree(part.getValue()).toString()).substring(0, DIGITS))
                .collect(Collectors.joining(","));
    }

    /** Compares two values of the annotation. */
    static List<Difference> differences(String program, String is, String should) {
        var before = List.of(is.split(",", -1));
        var after = List.of(should.split(",", -1));
        var changed = Stream.concat(before.stream(), after.stream())
                .filter(part -> !part.isEmpty() && before.contains(part) != after.contains(part))
                .map(part -> part.replaceFirst("\\..*", "").replace("kubeadm", "kubeadm settings"))
                .distinct()
                .sorted()
                .toList();
        return changed.isEmpty()
                ? List.of()
                : List.of(Difference.because(
                        program + " was not generated from the manifest's " + String.join(", ", changed)));
    }
}
