package dev.kubeone.steps.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.model.manifest.FreeForm;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.render.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what distinguishes the static pod of a control plane component from kubeadm's default. */
public final class StaticPodSettings {
    /** The flags that kubeadm generates without any extraArgs, and explicit defaults of the components. */
    private static final Pattern USUAL_FLAGS = Pattern.compile(String.join(
            "|",
            "(client-ca|requestheader-client-ca|root-ca|trusted-ca|peer-[a-z-]+|cert|key|tls-[a-z-]+|proxy-client-[a-z]+|service-account-[a-z-]+|cluster-signing-(cert|key))-file=/etc/kubernetes/pki/(etcd/|kubeone/)?(ca|signing-ca|sa|server|peer|apiserver|front-proxy-[a-z]+)\\.(crt|key|pub)",
            "(etcd-[a-z]+file|kubelet-(client-[a-z]+|certificate-authority))=/etc/kubernetes/pki/(etcd/)?(ca|apiserver-[a-z]+-client)\\.(crt|key)",
            "[a-z-]*kubeconfig=/etc/kubernetes/(scheduler|controller-manager)\\.conf",
            "(advertise-address|etcd-servers|secure-port|service-cluster-ip-range|cluster-cidr|cluster-name|name)=.*",
            "(initial-advertise-peer-urls|initial-cluster(-state)?|advertise-client-urls|listen-(client|peer)-urls|data-dir)=.*",
            "(allow-privileged|enable-bootstrap-token-auth|allocate-node-cidrs|leader-elect|use-service-account-credentials)=true",
            "((peer-)?client-cert-auth|(experimental-)?initial-corrupt-check|feature-gates=InitialCorruptCheck)=true",
            "authorization-mode=Node,RBAC|enable-admission-plugins=NodeRestriction|bind-address=127\\.0\\.0\\.1|endpoint-reconciler-type=lease",
            "kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname|controllers=\\*,bootstrapsigner,tokencleaner",
            "requestheader-(allowed-names=front-proxy-client|(extra-headers-prefix|group-headers|username-headers|uid-headers)=X-Remote-[A-Za-z-]+)",
            "service-account-issuer=https://kubernetes\\.default\\.svc\\..*|snapshot-count=10000|node-cidr-mask-size(-ipv4)?=24",
            "listen-metrics-urls=http://127\\.0\\.0\\.1:2381|(experimental-)?watch-progress-notify-interval=5s"));

    private static final Pattern USUAL_VOLUMES = Pattern.compile(
            "k8s-certs|kubeconfig|flexvolume-dir|etcd-(data|certs)|ca-certs|etc-pki(-.*)?|(etc|usr-(local-)?share)-ca-certificates");

    private static final Map<String, String> USUAL_REQUESTS = Map.of(
            ComponentFlags.API_SERVER, "{cpu: 250m}",
            ComponentFlags.CONTROLLER_MANAGER, "{cpu: 200m}",
            ComponentFlags.SCHEDULER, "{cpu: 100m}",
            ComponentFlags.ETCD, "{cpu: 100m, memory: 100Mi}");

    /** The probes are listed without their addresses, which differ by host. */
    private static final JsonNode USUAL = Yaml.read("""
            imagePullPolicy: IfNotPresent
            livenessProbe: {failureThreshold: 8, initialDelaySeconds: 10, periodSeconds: 10, timeoutSeconds: 15}
            readinessProbe: {failureThreshold: 3, periodSeconds: 1, timeoutSeconds: 15}
            startupProbe: {failureThreshold: 24, initialDelaySeconds: 10, periodSeconds: 10, timeoutSeconds: 15}
            hostNetwork: true
            priority: 2000001000
            priorityClassName: system-node-critical
            securityContext: {seccompProfile: {type: RuntimeDefault}}
            """);

    private static final Pattern USUAL_METADATA =
            Pattern.compile("component|tier|(kubeadm\\.kubernetes\\.io|kubeone(\\.k8c)?\\.io)/.*");

    private final String component;
    private final JsonNode pod;
    private final JsonNode container;
    private final List<Setting> found = new ArrayList<>();

    private StaticPodSettings(String component, JsonNode pod) {
        this.component = component;
        this.pod = pod;
        this.container = named(pod.at("/spec/containers"), component);
    }

    /** @throws IllegalArgumentException if the manifest is not valid YAML */
    public static List<Setting> of(String component, String manifest) {
        var settings = new StaticPodSettings(component, Yaml.read(manifest));
        settings.flags();
        settings.variables();
        settings.mounts();
        settings.ofContainer();
        settings.ofPod();
        return List.copyOf(settings.found);
    }

    private void flags() {
        var flags = new LinkedHashMap<String, List<String>>();
        Stream.concat(
                        container.path("command").valueStream(),
                        container.path("args").valueStream())
                .map(JsonNode::asText)
                .filter(word -> word.startsWith("--"))
                .map(word -> word.substring(2).split("=", 2))
                .forEach(flag -> flags.computeIfAbsent(flag[0], any -> new ArrayList<>())
                        .add(flag.length == 2 ? flag[1] : "true"));
        flags.forEach((name, values) -> {
            if (!values.stream()
                    .allMatch(value -> USUAL_FLAGS.matcher(name + "=" + value).matches())) {
                found.add(new Setting(component, Setting.FLAG, name, String.join("\n", values)));
            }
        });
    }

    private void variables() {
        for (var variable : container.path("env")) {
            var name = variable.path("name").asText();
            if (variable.has("valueFrom")) {
                patch("env." + name, inContainer("env", List.of(variable)));
            } else {
                found.add(new Setting(
                        component, Setting.ENV, name, variable.path("value").asText()));
            }
        }
    }

    private void mounts() {
        for (var mount : container.path("volumeMounts")) {
            var name = mount.path("name").asText();
            var volume = named(pod.at("/spec/volumes"), name);
            var path = mount.path("mountPath").asText();
            if (USUAL_VOLUMES.matcher(name).matches()) {
                continue;
            }
            if (volume.has("hostPath") && !mount.has("subPath") && !mount.has("mountPropagation")) {
                var fields = Yaml.fields()
                        .put("name", name)
                        .put("hostPath", volume.at("/hostPath/path").asText())
                        .put("mountPath", path)
                        .put("readOnly", mount.path("readOnly").asBoolean() ? true : null)
                        .put("pathType", volume.at("/hostPath/type").asText());
                found.add(new Setting(
                        component, Setting.MOUNT, path, Yaml.tree(fields.map()).toString()));
            } else {
                patch(
                        "volumeMounts." + name,
                        FreeForm.merged(
                                inContainer("volumeMounts", List.of(mount)),
                                Map.of("spec", Map.of("volumes", List.of(volume)))));
            }
        }
    }

    private void ofContainer() {
        for (var field : container.properties()) {
            var name = field.getKey();
            JsonNode value = field.getValue().deepCopy();
            if (name.endsWith("Probe") && value instanceof ObjectNode probe && probe.remove("httpGet") == null) {
                probe.putNull("httpGet");
            }
            var usual = name.equals("resources")
                    ? Yaml.read("requests: " + USUAL_REQUESTS.get(component))
                    : name.equals("securityContext") ? MissingNode.getInstance() : USUAL.path(name);
            if (!name.matches("name|command|args|image|env|volumeMounts|ports") && !value.equals(usual)) {
                patch(name, inContainer(name, value));
            }
        }
    }

    private void ofPod() {
        for (var field : pod.path("spec").properties()) {
            if (field.getKey().matches("(initC|c)ontainers")) {
                field.getValue()
                        .valueStream()
                        .filter(other -> !other.equals(container))
                        .forEach(other -> found.add(new Setting(
                                component, Setting.CONTAINER, other.path("name").asText(), "")));
            } else if (!field.getKey().equals("volumes") && !field.getValue().equals(USUAL.path(field.getKey()))) {
                patch("spec." + field.getKey(), Map.of("spec", Map.of(field.getKey(), field.getValue())));
            }
        }
        for (var part : List.of("labels", "annotations")) {
            for (var entry : pod.path("metadata").path(part).properties()) {
                if (!USUAL_METADATA.matcher(entry.getKey()).matches()) {
                    patch(
                            part + "." + entry.getKey(),
                            Map.of("metadata", Map.of(part, Map.of(entry.getKey(), entry.getValue()))));
                }
            }
        }
    }

    private Map<String, Object> inContainer(String field, Object value) {
        return Map.of(
                "spec",
                Map.of(
                        "containers",
                        List.of(Yaml.fields()
                                .put("name", component)
                                .keep(field, value)
                                .map())));
    }

    private void patch(String name, Map<String, Object> patch) {
        found.add(new Setting(component, Setting.PATCH, name, Yaml.tree(patch).toString()));
    }

    private static JsonNode named(JsonNode list, String name) {
        return list.valueStream()
                .filter(item -> item.path("name").asText().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }
}
