package dev.kubeone.manifests.migration;

import dev.kubeone.manifests.schema.DisplayValue;
import dev.kubeone.manifests.schema.Suggestions;
import dev.kubeone.manifests.yaml.YamlDraft;
import dev.kubeone.manifests.yaml.YamlMap;
import dev.kubeone.manifests.yaml.YamlScalar;
import dev.kubeone.manifests.yaml.YamlValue;
import java.util.Optional;
import java.util.Set;

/** Detects the version of a manifest. */
final class FoundVersion {
    static final String KIND = "KubeOneCluster";

    /** Top-level fields that do not exist in manifests older than KubeOne 0.6. */
    private static final Set<String> LATER = Set.of(
            "apiEndpoint",
            "cloudProvider",
            "clusterNetwork",
            "controlPlane",
            "staticWorkers",
            "dynamicWorkers",
            "machineController",
            "addons",
            "containerRuntime");

    private FoundVersion() {}

    /** @throws MigrationRefusedException if the version is unknown */
    static ManifestVersion of(YamlDraft draft) {
        YamlMap top = draft.values();
        Optional<YamlValue> version = top.get("apiVersion");
        if (version.isEmpty() && top.get("kind").isEmpty()) {
            return unversioned(top);
        }
        kind(top);
        String name = text(version);
        return ManifestVersion.of(name).orElseThrow(() -> unknown(top, version, name));
    }

    private static ManifestVersion unversioned(YamlMap top) {
        Optional<String> later =
                top.entries().keySet().stream().filter(LATER::contains).findFirst();
        if (later.isPresent()) {
            throw refusal(
                    top,
                    "apiVersion",
                    "is missing, and " + later.get() + " is not a field of the unversioned format",
                    "Set it to the version that the manifest was written for, one of "
                            + String.join(", ", ManifestVersion.names()));
        }
        return ManifestVersion.UNVERSIONED;
    }

    private static void kind(YamlMap top) {
        String kind = text(top.get("kind"));
        if (!kind.equals(KIND)) {
            String message = top.get("kind").isEmpty()
                    ? "is missing"
                    : "expected " + KIND + ", got " + DisplayValue.quoted(kind);
            throw refusal(top.get("kind").orElse(top), "kind", message, "Set kind: " + KIND);
        }
    }

    private static MigrationRefusedException unknown(YamlMap top, Optional<YamlValue> version, String name) {
        String known = "Known versions: " + String.join(", ", ManifestVersion.names());
        if (version.isEmpty()) {
            return refusal(top, "apiVersion", "is missing", known);
        }
        String hint = Suggestions.to(name, ManifestVersion.names())
                .map(Suggestions::didYouMean)
                .orElse(known);
        return refusal(
                version.get(), "apiVersion", DisplayValue.quoted(name) + " is not a known manifest version", hint);
    }

    private static String text(Optional<YamlValue> value) {
        return value.filter(YamlScalar.class::isInstance)
                .map(scalar -> ((YamlScalar) scalar).text())
                .orElse("");
    }

    private static MigrationRefusedException refusal(YamlValue at, String path, String message, String hint) {
        return new MigrationRefusedException(new Obstacle(at.line(), at.column(), path, message, hint));
    }
}
