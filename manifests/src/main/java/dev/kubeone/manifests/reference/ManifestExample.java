package dev.kubeone.manifests.reference;

import dev.kubeone.manifests.fields.ClusterFields;
import dev.kubeone.manifests.schema.Shape;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Generates commented starter manifests from the declarations of the fields. */
public final class ManifestExample {
    /** The fields of the smallest practical manifest. */
    private static final Set<String> LEAST = Set.of(
            "apiVersion",
            "kind",
            "name",
            "controlPlane.hosts[].publicAddress",
            "controlPlane.hosts[].sshUsername",
            "controlPlane.hosts[].sshPrivateKeyFile",
            "controlPlane.hosts[].hostname",
            "apiEndpoint.host",
            "apiEndpoint.port",
            "cloudProvider.none",
            "versions.kubernetes",
            "clusterNetwork.cni.external");

    private static final String HEAD = """
            # A KubeOneCluster manifest. Validate it with: kubeone-client validate -m FILE
            """;

    private static final String HEAD_FULL = """
            # A KubeOneCluster manifest with all fields. To enable a field, remove the # in the first column.
            # Some fields are mutually exclusive. Validate it with: kubeone-client validate -m FILE
            """;

    private ManifestExample() {}

    /** Returns the minimal manifest. */
    public static String least() {
        return text(HEAD, ClusterFields.SHAPE, ManifestExample::inLeast, false);
    }

    /** Returns a manifest with all fields, in which only those of the minimal manifest are enabled. */
    public static String full() {
        return text(HEAD_FULL, ClusterFields.SHAPE, ManifestExample::inLeast, true);
    }

    private static String text(String head, Shape<?> shape, Predicate<String> used, boolean unused) {
        List<String> lines = new ExampleLines(used, unused).of(shape);
        return head + "\n" + String.join("\n", lines) + "\n";
    }

    private static boolean inLeast(String pattern) {
        return LEAST.stream()
                .anyMatch(path ->
                        path.equals(pattern) || path.startsWith(pattern + ".") || path.startsWith(pattern + "["));
    }
}
