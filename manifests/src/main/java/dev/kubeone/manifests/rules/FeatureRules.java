package dev.kubeone.manifests.rules;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.DisplayValue;
import dev.kubeone.model.fields.TextCheck;
import dev.kubeone.model.manifest.ControlPlaneComponents;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;

/** Rules about the features of the API server and etcd. */
final class FeatureRules {
    private static final String AUTHENTICATION_CONFIGURATION = "features.authenticationConfiguration";
    private static final String FLAG = "feature-gates";

    static final List<Rule> ALL = List.of(
            new Rule(
                    "AdmissionFileGiven",
                    "`features.eventRateLimit` and `features.podNodeSelector` require `config.configFilePath`.",
                    List.of(
                            "features.eventRateLimit.enable",
                            "features.eventRateLimit.config.configFilePath",
                            "features.podNodeSelector.enable",
                            "features.podNodeSelector.config.configFilePath"),
                    FeatureRules::admissionFileGiven),
            new Rule(
                    "NoDynamicAuditLog",
                    "`features.dynamicAuditLog` is not supported, because Kubernetes removed it in 1.19.",
                    List.of("features.dynamicAuditLog.enable"),
                    FeatureRules::noDynamicAuditLog),
            new Rule(
                    "OpenIdIssuerGiven",
                    "`features.openidConnect` requires `config.issuerUrl`.",
                    List.of("features.openidConnect.enable", "features.openidConnect.config.issuerUrl"),
                    FeatureRules::openIdIssuerGiven),
            new Rule(
                    "OneAuthenticationSource",
                    "`features.authenticationConfiguration` requires `configFilePath` and excludes `features.openidConnect`.",
                    List.of(AUTHENTICATION_CONFIGURATION + ".enable", AUTHENTICATION_CONFIGURATION + ".configFilePath"),
                    FeatureRules::oneAuthenticationSource),
            new Rule(
                    "FeatureGateConflict",
                    "Feature gates in `controlPlaneComponents` must be set with `featureGates`, not with the "
                            + "`feature-gates` flag.",
                    List.of(
                            "controlPlaneComponents.controllerManager.flags",
                            "controlPlaneComponents.scheduler.flags",
                            "controlPlaneComponents.apiServer.flags",
                            "controlPlaneComponents.controllerManager.featureGates",
                            "controlPlaneComponents.scheduler.featureGates",
                            "controlPlaneComponents.apiServer.featureGates"),
                    FeatureRules::featureGateConflict),
            new Rule(
                    "CompactionRetention",
                    "`autoCompactionRetention` must be a duration or an integer. In `revision` mode, it must be "
                            + "an integer.",
                    List.of(
                            "controlPlaneComponents.etcd.autoCompactionRetention",
                            "controlPlaneComponents.etcd.autoCompactionMode"),
                    FeatureRules::compactionRetention));

    private FeatureRules() {}

    /** These admission plugins have no effect without a configuration file. */
    private static void admissionFileGiven(KubeOneCluster cluster, Diagnostics diagnostics) {
        Features features = cluster.features();
        needed(
                "eventRateLimit",
                features.eventRateLimit().enable(),
                features.eventRateLimit().config(),
                diagnostics);
        needed(
                "podNodeSelector",
                features.podNodeSelector().enable(),
                features.podNodeSelector().config(),
                diagnostics);
    }

    private static void needed(String feature, boolean enabled, Features.AdmissionFile file, Diagnostics diagnostics) {
        String path = "features." + feature;
        if (enabled && file.configFilePath().isEmpty() && !diagnostics.unreadWithin(path)) {
            diagnostics.problem(path, "requires config.configFilePath", "Set it to the plugin's configuration file");
        }
    }

    /** The API server fails to start with the flags of this removed feature. */
    private static void noDynamicAuditLog(KubeOneCluster cluster, Diagnostics diagnostics) {
        if (cluster.features().dynamicAuditLog().enable()) {
            diagnostics.problem(
                    "features.dynamicAuditLog.enable",
                    "dynamic audit logging was removed in Kubernetes 1.19",
                    "Use features.staticAuditLog");
        }
    }

    /** The issuer URL is required to verify tokens. */
    private static void openIdIssuerGiven(KubeOneCluster cluster, Diagnostics diagnostics) {
        Features.OpenIdConnect openid = cluster.features().openidConnect();
        if (openid.enable()
                && openid.config().issuerUrl().isEmpty()
                && !diagnostics.unreadWithin("features.openidConnect")) {
            diagnostics.problem(
                    "features.openidConnect", "requires config.issuerUrl", "Example: https://login.example.com");
        }
    }

    /** The API server refuses to start with both a configuration file and OpenID Connect flags. */
    private static void oneAuthenticationSource(KubeOneCluster cluster, Diagnostics diagnostics) {
        var feature = cluster.features().authenticationConfiguration();
        if (!feature.enable() || diagnostics.unreadWithin(AUTHENTICATION_CONFIGURATION)) {
            return;
        }
        if (feature.configFilePath().isEmpty()) {
            diagnostics.problem(
                    AUTHENTICATION_CONFIGURATION,
                    "requires configFilePath",
                    "Set it to an AuthenticationConfiguration");
        }
        if (cluster.features().openidConnect().enable()) {
            diagnostics.problem(
                    AUTHENTICATION_CONFIGURATION,
                    "cannot be combined with features.openidConnect",
                    "Move the provider to the file's jwt list");
        }
    }

    /** The flag would overwrite the built-in feature gates. */
    private static void featureGateConflict(KubeOneCluster cluster, Diagnostics diagnostics) {
        ControlPlaneComponents components = cluster.controlPlaneComponents();
        refuse("controllerManager", components.controllerManager(), diagnostics);
        refuse("scheduler", components.scheduler(), diagnostics);
        refuse("apiServer", components.apiServer(), diagnostics);
    }

    private static void refuse(String name, ControlPlaneComponents.Component component, Diagnostics diagnostics) {
        if (component.flags().containsKey(FLAG)) {
            diagnostics.problem(
                    "controlPlaneComponents." + name + ".flags." + FLAG,
                    "feature gates cannot be set as a flag",
                    "Move them to featureGates");
        }
    }

    /** etcd fails to start if the retention is invalid for the compaction mode. */
    private static void compactionRetention(KubeOneCluster cluster, Diagnostics diagnostics) {
        ControlPlaneComponents.Etcd etcd = cluster.controlPlaneComponents().etcd();
        String retention = etcd.autoCompactionRetention();
        boolean number = retention.matches("[0-9]{1,15}");
        boolean good =
                etcd.autoCompactionMode().equals("revision") ? number : number || TextCheck.DURATION.holds(retention);
        if (!etcd.autoCompactionMode().isEmpty() && !good && !diagnostics.unreadWithin("controlPlaneComponents.etcd")) {
            diagnostics.problem(
                    "controlPlaneComponents.etcd" + (retention.isEmpty() ? "" : ".autoCompactionRetention"),
                    "expected " + (etcd.autoCompactionMode().equals("revision") ? "" : "a duration or ")
                            + "an integer for autoCompactionRetention, got " + DisplayValue.quoted(retention),
                    "");
        }
    }
}
