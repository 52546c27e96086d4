package dev.kubeone.manifests.migration;

import dev.kubeone.manifests.yaml.YamlMap;
import dev.kubeone.manifests.yaml.YamlPlace;
import dev.kubeone.manifests.yaml.YamlScalar;

/** Migrates {@code kubeone.io/v1beta1} to {@code kubeone.k8c.io/v1beta2}, which differs mainly in its API group. */
final class V1beta1Step implements MigrationStep {
    private static final YamlPlace ASSETS = YamlPlace.of("assetConfiguration");
    private static final YamlPlace POD_PRESETS = YamlPlace.of("features", "podPresets");
    private static final YamlPlace ADDONS = YamlPlace.of("addons");

    @Override
    public ManifestVersion from() {
        return ManifestVersion.V1BETA1;
    }

    @Override
    public ManifestVersion to() {
        return ManifestVersion.V1BETA2;
    }

    @Override
    public void migrate(Rewriting manifest) {
        if (manifest.has(ASSETS)) {
            throw manifest.refusal(
                    ASSETS,
                    "has no equivalent in kubeone.k8c.io/v1beta2",
                    "Remove the field. To pull images from your own registry, set "
                            + "registryConfiguration.overwriteRegistry");
        }
        manifest.rename(YamlPlace.of("cloudProvider", "packet"), "equinixmetal");
        if (manifest.has(POD_PRESETS)) {
            manifest.lose(POD_PRESETS, "PodPreset was removed in Kubernetes 1.20");
        }
        addons(manifest);
        for (String gone : new String[] {"csiMigration", "csiMigrationComplete"}) {
            YamlPlace at = YamlPlace.of("cloudProvider", gone);
            if (manifest.has(at)) {
                manifest.check(
                        at, "all supported Kubernetes versions migrate volumes automatically; remove this field");
            }
        }
    }

    // In v1beta1, the addons path defaults to ./addons. In v1beta2, it has no default.
    private static void addons(Rewriting manifest) {
        YamlPlace path = ADDONS.child("path");
        YamlScalar directory = YamlScalar.text("./addons");
        String message = "set to ./addons explicitly, because this is no longer the default";
        if (manifest.draft().get(ADDONS).filter(YamlMap.class::isInstance).isEmpty()) {
            return;
        }
        if (!manifest.has(path)) {
            manifest.insert(path, directory, message);
        } else if (manifest.scalar(path)
                .filter(scalar -> scalar.isNull() || scalar.text().isEmpty())
                .isPresent()) {
            manifest.replace(path, "path", directory, message);
        }
    }
}
