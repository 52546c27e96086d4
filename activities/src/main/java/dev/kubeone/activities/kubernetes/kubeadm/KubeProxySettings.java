package dev.kubeone.activities.kubernetes.kubeadm;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.activities.kubernetes.api.ConflictRetry;
import dev.kubeone.activities.kubernetes.objects.IgnoredFields;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.fields.DurationText;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.kubeadm.KubeProxyDocument;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Manages the kube-proxy configuration that kubeadm stores in a ConfigMap. */
record KubeProxySettings(KubernetesClient client) {
    static final String NAME = "kube-proxy";
    private static final String KEY = "config.conf";

    /** Pods read their configuration only at startup. Changing this annotation replaces them. */
    private static final String DIGEST = "kubeone.io/configuration";

    List<Difference> differences(Map<String, Object> wanted) {
        var text = configuration();
        if (text == null) {
            return List.of();
        }
        var proxy = proxyVariables().stream().map(name -> Difference.because("kube-proxy has the variable " + name));
        return Stream.concat(differences(read(text), tree(wanted)).stream(), proxy)
                .toList();
    }

    boolean bring(Map<String, Object> wanted, List<String> removed) {
        return ConflictRetry.change(() -> bringOnce(wanted, removed));
    }

    /** Changes only the ConfigMap, and returns whether it did. */
    boolean store(Map<String, Object> wanted, List<String> removed) {
        var map = map().get();
        var text = map == null ? null : map.getData().get(KEY);
        if (text == null) {
            return false;
        }
        var tree = read(text);
        var previous = mode(tree);
        var changed = !differences(tree, tree(wanted)).isEmpty();
        for (var field : removed) {
            var pointer = JsonPointer.compile(field);
            changed |= tree.at(pointer.head()) instanceof ObjectNode parent
                    && parent.remove(pointer.last().getMatchingProperty()) != null;
        }
        if (changed) {
            merge(tree, tree(wanted));
            if (!mode(tree).equals(previous)) {
                new CanalDataPlane(client).keep(previous, mode(tree));
            }
            var merged = client.getKubernetesSerialization().asYaml(tree);
            client.resource(map)
                    .edit(is -> new ConfigMapBuilder(is).addToData(KEY, merged).build());
        }
        return changed;
    }

    private static String mode(ObjectNode configuration) {
        var mode = configuration.path("mode").asText("");
        return mode.isEmpty() ? "iptables" : mode;
    }

    private boolean bringOnce(Map<String, Object> wanted, List<String> removed) {
        var changed = store(wanted, removed);
        var text = configuration();
        if (text == null) {
            return false;
        }

        var proxied = !proxyVariables().isEmpty();
        if (proxied) {
            daemonSet().edit(is -> {
                variables(is).forEach(all -> all.removeIf(KubeProxySettings::isProxy));
                return is;
            });
        }
        // A first annotation would restart the pods although their configuration is unchanged.
        if (!wanted.isEmpty() || !removed.isEmpty()) {
            restartWith(Sha256.hex(text));
        }
        return changed || proxied;
    }

    /** kubeadm copies them from its own environment. kube-proxy connects only to the API server. */
    private List<String> proxyVariables() {
        return Stream.ofNullable(daemonSet().get())
                .flatMap(KubeProxySettings::variables)
                .flatMap(List::stream)
                .filter(KubeProxySettings::isProxy)
                .map(EnvVar::getName)
                .toList();
    }

    private static Stream<List<EnvVar>> variables(DaemonSet set) {
        return set.getSpec().getTemplate().getSpec().getContainers().stream()
                .filter(container -> container.getName().equals(NAME))
                .map(Container::getEnv);
    }

    private static boolean isProxy(EnvVar variable) {
        return variable.getName().matches("(?i)(https?|no)_proxy");
    }

    private Resource<DaemonSet> daemonSet() {
        return client.apps().daemonSets().inNamespace(ApiNames.SYSTEM).withName(NAME);
    }

    /** Applied with KubeOne's field manager, because an upgrade restores the fields that other managers set. */
    private void restartWith(String digest) {
        client.resource(new DaemonSetBuilder()
                        .withNewMetadata()
                        .withName(NAME)
                        .withNamespace(ApiNames.SYSTEM)
                        .endMetadata()
                        .withNewSpec()
                        .withNewTemplate()
                        .withNewMetadata()
                        .addToAnnotations(DIGEST, digest)
                        .endMetadata()
                        .endTemplate()
                        .endSpec()
                        .build())
                .fieldManager(ApiNames.MANAGER)
                .forceConflicts()
                .serverSideApply();
    }

    /** Returns null if kube-proxy is not deployed or does not use kubeadm's configuration. */
    private @Nullable String configuration() {
        var map = map().get();
        return map == null ? null : map.getData().get(KEY);
    }

    private static List<Difference> differences(ObjectNode is, ObjectNode wanted) {
        var found = new ArrayList<Difference>();
        compare("", is, wanted, found);
        return found;
    }

    private ObjectNode tree(Map<String, Object> wanted) {
        return client.getKubernetesSerialization().convertValue(wanted, ObjectNode.class);
    }

    private Resource<ConfigMap> map() {
        return client.configMaps().inNamespace(ApiNames.SYSTEM).withName(NAME);
    }

    private ObjectNode read(String text) {
        return client.getKubernetesSerialization().unmarshal(text, ObjectNode.class);
    }

    private static void compare(String path, JsonNode is, JsonNode should, List<Difference> found) {
        if (should.isObject()) {
            should.properties()
                    .forEach(field -> compare(
                            IgnoredFields.below(path, field.getKey()),
                            is.path(field.getKey()),
                            field.getValue(),
                            found));
        } else if (!same(path, is, should)) {
            found.add(Difference.of(
                    "kube-proxy's " + path,
                    text(is).isEmpty() || is.isNull() ? Difference.ABSENT : text(is),
                    text(should)));
        }
    }

    /** An empty mode means iptables. The pod subnet is the user's, unless the manifest has grown it. */
    private static boolean same(String path, JsonNode is, JsonNode should) {
        if (path.equals(KubeProxyDocument.POD_SUBNET)) {
            return !Cidr.grows(is.asText(""), should.asText());
        }
        if (path.equals("mode") && is.asText("").isEmpty()) {
            return should.asText().equals("iptables");
        }
        if (is.isTextual() && should.isTextual()) {
            return is.equals(should) || sameDuration(is.asText(), should.asText());
        }
        return is.equals(should);
    }

    private static boolean sameDuration(String one, String other) {
        var length = DurationText.parse(one);
        return length.isPresent() && length.equals(DurationText.parse(other));
    }

    private static String text(JsonNode value) {
        return value.isTextual() ? value.asText() : value.toString();
    }

    private static void merge(ObjectNode into, ObjectNode wanted) {
        wanted.properties().forEach(field -> {
            if (field.getValue() instanceof ObjectNode below) {
                merge(into.get(field.getKey()) instanceof ObjectNode is ? is : into.putObject(field.getKey()), below);
            } else {
                into.set(field.getKey(), field.getValue());
            }
        });
    }
}
