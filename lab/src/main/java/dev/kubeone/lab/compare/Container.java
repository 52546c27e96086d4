package dev.kubeone.lab.compare;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The flags, environment variables and mounts of a container, in normalized form.
 *
 * @param volumes the volumes of its pod
 */
record Container(JsonNode tree, JsonNode volumes) {
    /** The value of a variable that is read from a Secret or a ConfigMap. */
    static final String REFERENCE = "<reference>";

    private static final Pattern FLAG = Pattern.compile("--?([A-Za-z][^=\\s]*)(?:=(.*))?", Pattern.DOTALL);
    private static final Pattern SHELL_OPTION = Pattern.compile("-[eux]*c[eux]*");

    /**
     * @param hostPath "" if the volume is not a hostPath volume
     * @param propagation "" for none
     */
    record Mount(String hostPath, String propagation, boolean readOnly) {
        private Optional<Mount> part(String below) {
            return hostPath.isEmpty() && !below.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Mount(hostPath + below, propagation, readOnly));
        }
    }

    String name() {
        return tree.path("name").asText();
    }

    /** The image without registry, organization, tag and digest. */
    String imageName() {
        return tree.path("image").asText().replaceFirst(".*/", "").replaceFirst("[:@].*", "");
    }

    /** Values by flag name. {@code -a b}, {@code --a=b} and {@code --a=$(B)} are the same; a flag without a value is "true". */
    Map<String, List<String>> flags() {
        var words = words().stream().map(this::expanded).toList();
        var flags = new LinkedHashMap<String, List<String>>();
        for (var n = 0; n < words.size(); n++) {
            var flag = FLAG.matcher(words.get(n));
            if (flag.matches()) {
                var valueFollows = n + 1 < words.size() && !words.get(n + 1).startsWith("-");
                var implied = valueFollows ? words.get(n + 1) : "true";
                flags.computeIfAbsent("--" + flag.group(1), name -> new ArrayList<>())
                        .add(flag.group(2) == null ? implied : flag.group(2));
            }
        }
        return flags;
    }

    /** Returns values by name. A pod field is shown as {@code <spec.nodeName>}, and multiline text as its hash. */
    Map<String, String> variables() {
        var variables = new LinkedHashMap<String, String>();
        Trees.items(tree.path("env"))
                .forEach(variable -> variables.put(variable.path("name").asText(), value(variable)));
        return variables;
    }

    /** Whether Kubernetes substitutes the variable into one of the container's flags. */
    boolean passesAsFlag(String variable) {
        return words().stream().anyMatch(word -> word.startsWith("-") && word.contains("$(" + variable + ")"));
    }

    /** The Secrets and ConfigMaps of {@code envFrom}. */
    List<String> variableSources() {
        return Trees.items(tree.path("envFrom"))
                .map(source -> source.has("secretRef")
                        ? "Secret/" + source.at("/secretRef/name").asText()
                        : "ConfigMap/" + source.at("/configMapRef/name").asText())
                .toList();
    }

    /** By path in the container. */
    Map<String, Mount> mounts() {
        var mounts = new LinkedHashMap<String, Mount>();
        for (var mount : tree.path("volumeMounts")) {
            var propagation = mount.path("mountPropagation").asText("");
            mounts.put(
                    withoutTrailingSlash(mount.path("mountPath").asText()),
                    new Mount(
                            hostPath(mount.path("name")),
                            propagation.equals("None") ? "" : propagation,
                            mount.path("readOnly").asBoolean()));
        }
        return mounts;
    }

    /** Returns the mount at a path, or the matching subdirectory of a host directory that is mounted above it. */
    Optional<Mount> mountAt(String path) {
        return mounts().entrySet().stream()
                .filter(each -> (path + "/").startsWith(each.getKey() + "/"))
                .max(Map.Entry.comparingByKey())
                .flatMap(each ->
                        each.getValue().part(path.substring(each.getKey().length())));
    }

    /** Command and arguments. Of a shell script, only the long options are taken. */
    private List<String> words() {
        var words = Stream.of("command", "args")
                .flatMap(field -> Trees.texts(tree.path(field)).stream())
                .toList();
        var isScript = words.size() > 2
                && words.get(0).endsWith("sh")
                && SHELL_OPTION.matcher(words.get(1)).matches();
        return isScript
                ? Stream.of(words.get(2).split("\\s+"))
                        .filter(word -> word.startsWith("--"))
                        .toList()
                : words;
    }

    private String expanded(String word) {
        var expanded = word;
        for (var variable : variables().entrySet()) {
            expanded = expanded.replace("$(" + variable.getKey() + ")", variable.getValue());
        }
        return expanded;
    }

    private String hostPath(JsonNode volumeName) {
        return Trees.items(volumes)
                .filter(volume -> volume.path("name").equals(volumeName))
                .map(volume -> withoutTrailingSlash(volume.at("/hostPath/path").asText()))
                .findFirst()
                .orElse("");
    }

    private static String value(JsonNode variable) {
        var field = variable.at("/valueFrom/fieldRef/fieldPath");
        if (field.isTextual()) {
            return "<" + field.asText() + ">";
        }
        if (variable.hasNonNull("valueFrom")) {
            return REFERENCE;
        }
        var text = variable.path("value").asText("");
        return text.contains("\n") ? "<text %08x>".formatted(text.hashCode()) : text;
    }

    private static String withoutTrailingSlash(String path) {
        return path.replaceFirst("(?<=.)/+$", "");
    }
}
