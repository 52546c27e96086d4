package dev.kubeone.steps.addons.objects;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites KubeOne's template functions in terms of Sprig functions, because Helm's engine does not accept custom ones.
 *
 * @param registry the registry override for all images, or ""
 * @param bundle the CA bundle, or ""
 */
record TemplateFunctions(String registry, String bundle) {
    /** The ConfigMap in which the CA bundle is published for pods to mount. */
    private static final String CONFIG_MAP = "ca-bundle";

    private static final String FOLDER = "/etc/kubeone/certs";

    private static final Pattern ACTION = Pattern.compile("\\{\\{.*?}}", Pattern.DOTALL);

    /** Matches string literals first, because names in them are not functions. Names with a leading dot are fields. */
    private static final Pattern TOKEN = Pattern.compile(
            "\"(?:\\\\.|[^\"\\\\])*\"|`[^`]*`|/\\*.*?\\*/|[$.\\w]+\\.InternalImages\\.Get|\\.InternalImages\\.Get|[$.]*\\w[\\w.]*",
            Pattern.DOTALL);

    /** Translates a template for Helm's engine. */
    String in(String template) {
        return ACTION.matcher(template)
                .replaceAll(action ->
                        Matcher.quoteReplacement(TOKEN.matcher(action.group()).replaceAll(this::written)));
    }

    private String written(MatchResult token) {
        return Matcher.quoteReplacement(
                switch (token.group()) {
                    case "Registry" -> "coalesce " + quoted(registry);
                    case "CABundle" -> "print " + quoted(bundle);
                    case "caBundleEnvVar" -> yaml("- name: SSL_CERT_FILE\n  value: " + FOLDER + "/ca-bundle.pem\n");
                    case "caBundleVolume" ->
                        yaml("- configMap:\n    name: " + CONFIG_MAP + "\n  name: " + CONFIG_MAP + "\n");
                    case "caBundleVolumeMount" ->
                        yaml("- mountPath: " + FOLDER + "\n  name: " + CONFIG_MAP + "\n  readOnly: true\n");
                    default -> method(token.group());
                });
    }

    /** Translates methods of KubeOne's types that take arguments. */
    private String method(String name) {
        return name.endsWith(".InternalImages.Get")
                ? "index " + name.replace(".InternalImages.Get", ".Images")
                : name.endsWith(".RegistryConfiguration.ImageRegistry") ? "coalesce " + quoted(registry) : name;
    }

    private static String yaml(String text) {
        return "(print " + quoted(text) + ")";
    }

    private static String quoted(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
    }
}
