package dev.kubeone.manifests.templates;

import dev.kubeone.catalog.templates.GoLiterals;
import dev.kubeone.manifests.gotemplate.Go;
import dev.kubeone.manifests.gotemplate.Vocabulary;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.network.Cidr;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** KubeOne's template functions in terms of Sprig's, because Helm's engine does not accept custom ones. */
public final class TemplateFunctions {
    private static final Pattern VARIABLE =
            Pattern.compile("(?<![\\w.$])env\\s+\"(\\w+)\"|\"(\\w+)\"\\s*\\|\\s*env\\b");

    /** Encodes a value that may contain structs, which carry their own encoding. */
    private static final String JSON = """
            {{ if not (contains "\\"_json\\":" (mustToRawJson .)) }}{{ mustToRawJson . }}
            {{- else if kindIs "slice" . }}[{{ range $n, $each := . }}{{ if $n }},{{ end }}
            {{- include "kubeone.json" $each }}{{ end }}]
            {{- else if hasKey . "_json" }}{{ ._json }}
            {{- else }}{{ print "{" }}{{ $comma := "" }}{{ range $key, $each := . }}{{ $comma }}{{ $comma = "," }}
            {{- toRawJson $key }}:{{ include "kubeone.json" $each }}{{ end }}}{{ end }}""";

    private static final String VSPHERE_WEBHOOK = """
            [WebHookConfig]
            port = "8443"
            cert-file = "/run/secrets/tls/cert.pem"
            key-file = "/run/secrets/tls/key.pem"
            """;

    private TemplateFunctions() {}

    /** Returns the names of the environment variables that a template reads with {@code env}. */
    public static Stream<String> variables(String template) {
        return Stream.of(template.split("\\{\\{", -1))
                .skip(1)
                .flatMap(action -> VARIABLE.matcher(action.split("}}", 2)[0]).results())
                .map(call -> Objects.requireNonNullElse(call.group(1), call.group(2)));
    }

    /**
     * @param bundleFile where pods find the CA bundle
     * @param environment the variables that the templates name
     */
    static Vocabulary of(KubeOneCluster manifest, String bundleFile, Map<String, ?> environment) {
        var functions = new TreeMap<String, Object>(encoders());
        functions.put("Registry", registry(manifest));
        functions.put("CABundle", manifest.certificateAuthority().bundle());
        functions.put("caBundleEnvVar", "- name: SSL_CERT_FILE\n  value: " + bundleFile + "\n");
        functions.put("caBundleVolume", "- configMap:\n    name: ca-bundle\n  name: ca-bundle\n");
        functions.put(
                "caBundleVolumeMount",
                "- mountPath: " + TemplateData.BUNDLE_DIRECTORY + "\n  name: ca-bundle\n  readOnly: true\n");
        functions.put("EquinixMetalSecret", Go.Callable.as("printf `{\"apiKey\":%q,\"projectID\":%q}`"));
        functions.put("vSphereCSIWebhookConfig", VSPHERE_WEBHOOK);
        functions.put("fail", Go.Callable.including("{{ fail (print \"line " + Go.Callable.LINE + ": \" .) }}"));
        functions.put("env", environment(environment));
        functions.put("expandenv", Go.Unavailable.because("is not supported", "Use env \"NAME\" for each variable"));
        functions.put(
                "getHostByName",
                Go.Unavailable.because(
                        "is not supported because its result can change after planning",
                        "Pass the address as a parameter"));
        return new Vocabulary(functions, methods(manifest), Map.of("kubeone.json", JSON));
    }

    private static Map<String, Object> encoders() {
        var raw = "{{ include \"kubeone.json\" . ";
        var escaped = raw + "| replace `<` `\\u003c` | replace `>` `\\u003e` | replace `&` `\\u0026` }}";
        var encoders = new TreeMap<String, Object>();
        Map.of("Json", escaped, "RawJson", raw + "}}", "PrettyJson", raw + "| mustFromJson | toPrettyJson }}")
                .forEach((format, body) -> Stream.of("to", "mustTo")
                        .forEach(verb -> encoders.put(verb + format, Go.Callable.including(body))));
        encoders.put("toYaml", Go.Callable.including(raw + "| mustFromJson | toYaml }}"));
        // Helm's function of this name accepts only objects.
        encoders.put("fromJson", Go.Callable.as("mustFromJson"));
        return encoders;
    }

    private static Go.Callable environment(Map<String, ?> variables) {
        var texts = new TreeMap<String, String>();
        variables.forEach((name, value) -> texts.put(name, value.toString()));
        return Go.Callable.including("{{ $all := " + GoLiterals.of(texts) + " }}{{ if not (hasKey $all .) }}"
                + "{{ fail \"line " + Go.Callable.LINE
                + ": env requires the name of the variable in quotes\" }}{{ end }}"
                + "{{ get $all . }}");
    }

    /** The methods that take arguments. */
    static Map<String, Go.Callable> methods(KubeOneCluster manifest) {
        var nodes = new TreeMap<String, Boolean>();
        Stream.concat(manifest.controlPlane().hosts().stream(), manifest.staticWorkers().hosts().stream())
                .forEach(host -> nodes.put(host.hostname(), true));
        return Map.of(
                "Get", InternalImages.get(manifest),
                "ImageRegistry", registry(manifest),
                "IsManagedNode", Go.Callable.as("hasKey " + GoLiterals.of(nodes)),
                "NthServiceSubnetIP", serviceAddress(manifest));
    }

    private static Go.Callable registry(KubeOneCluster manifest) {
        var registry = manifest.registryConfiguration().overwriteRegistry();
        return Go.Callable.as(registry.isEmpty() ? "print" : "coalesce " + GoLiterals.of(registry))
                .giving(given -> registry.isEmpty() ? given : registry);
    }

    private static Go.Callable serviceAddress(KubeOneCluster manifest) {
        return Go.Callable.including(Cidr.parse(manifest.clusterNetwork().serviceSubnet())
                .map(subnet -> "{{ $n := add " + subnet.address().value() + " . }}{{ div $n 16777216 }}"
                        + ".{{ mod (div $n 65536) 256 }}.{{ mod (div $n 256) 256 }}.{{ mod $n 256 }}")
                .orElse("{{ fail \"line " + Go.Callable.LINE + ": the cluster has no IPv4 service subnet\" }}"));
    }
}
