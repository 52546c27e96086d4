package dev.kubeone.manifests.rules;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.model.fields.TextCheck;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Rules about addons and Helm releases. */
final class AddonRules {

    static final List<Rule> ALL = List.of(
            new Rule(
                    "HelmChartNamed",
                    "A Helm release requires `chart` or `chartURL`.",
                    List.of("helmReleases[].chart", "helmReleases[].chartURL"),
                    AddonRules::helmChartNamed),
            new Rule(
                    "HelmReleaseNamed",
                    "A Helm release requires `releaseName` if it has a `chartURL` or if its `chart` name is not a"
                            + " valid release name.",
                    List.of("helmReleases[].releaseName", "helmReleases[].chart", "helmReleases[].chartURL"),
                    AddonRules::helmReleaseNamed),
            new Rule(
                    "HelmAuthComplete",
                    "The `auth` of a Helm release requires both `username` and `password`.",
                    List.of("helmReleases[].auth.username", "helmReleases[].auth.password"),
                    AddonRules::helmAuthComplete),
            new Rule(
                    "HelmValuesOnce",
                    "Each item in a Helm release's `values` can have `valuesFile` or `inline`, but not both.",
                    List.of("helmReleases[].values[].valuesFile", "helmReleases[].values[].inline"),
                    AddonRules::helmValuesOnce),
            new Rule(
                    "DistinctHelmReleases",
                    "The `releaseName` of a Helm release must be unique within its `namespace`.",
                    List.of("helmReleases[].releaseName", "helmReleases[].namespace"),
                    AddonRules::distinctHelmReleases),
            new Rule(
                    "DistinctAddons",
                    "Names in `addons.addons` must be unique.",
                    List.of("addons.addons[].name"),
                    AddonRules::distinctAddons),
            new Rule(
                    "AddonDependenciesExist",
                    "Each entry in an addon's `dependsOn` must match the `releaseName` of a Helm release in the "
                            + "manifest.",
                    List.of("addons.addons[].dependsOn"),
                    AddonRules::addonDependenciesExist),
            new Rule(
                    "IgnoredAddonFields",
                    "`addons.enable` and `addons.globalParams` take effect, although KubeOne ignores them (warning).",
                    List.of("addons.enable", "addons.globalParams"),
                    AddonRules::ignoredAddonFields));

    private AddonRules() {}

    /** A Helm release must specify the chart to install. */
    private static void helmChartNamed(KubeOneCluster cluster, Diagnostics diagnostics) {
        for (int i = 0; i < cluster.helmReleases().size(); i++) {
            HelmRelease release = cluster.helmReleases().get(i);
            String path = "helmReleases[" + i + "]";
            boolean named = !release.chart().isEmpty() || !release.chartURL().isEmpty();
            if (!named && !diagnostics.unreadWithin(path)) {
                diagnostics.problem(path, "chart or chartURL is missing", "Specify the chart to install");
            }
        }
    }

    /** The release name defaults to the chart name, which may be unknown or invalid. */
    private static void helmReleaseNamed(KubeOneCluster cluster, Diagnostics diagnostics) {
        for (int i = 0; i < cluster.helmReleases().size(); i++) {
            HelmRelease release = cluster.helmReleases().get(i);
            String path = "helmReleases[" + i + "]";
            String name = release.releaseName();
            boolean chartIsNone = !name.isEmpty() && !TextCheck.RELEASE_NAME.holds(name);
            boolean nameless = name.isEmpty() && !release.chartURL().isEmpty();
            if ((nameless || chartIsNone) && !diagnostics.unreadWithin(path)) {
                diagnostics.problem(
                        path,
                        "releaseName is missing",
                        nameless
                                ? "The release name cannot be derived from chartURL"
                                : "The chart name is not a valid release name. Use lowercase letters, digits, - and .");
            }
        }
    }

    /** A username without a password, or the reverse, is most likely a mistake. */
    private static void helmAuthComplete(KubeOneCluster cluster, Diagnostics diagnostics) {
        for (int i = 0; i < cluster.helmReleases().size(); i++) {
            HelmRelease.HelmAuth auth = cluster.helmReleases().get(i).auth();
            String path = "helmReleases[" + i + "].auth";
            boolean half =
                    auth != null && auth.username().isEmpty() != auth.password().isEmpty();
            if (half && !diagnostics.unreadWithin(path)) {
                diagnostics.problem(path, "username and password must be set together", "Set both or neither");
            }
        }
    }

    /** A values file and inline values in the same item would have no defined precedence. */
    private static void helmValuesOnce(KubeOneCluster cluster, Diagnostics diagnostics) {
        for (int i = 0; i < cluster.helmReleases().size(); i++) {
            List<HelmRelease.HelmValues> values = cluster.helmReleases().get(i).values();
            for (int j = 0; j < values.size(); j++) {
                boolean both = !values.get(j).valuesFile().isEmpty()
                        && !values.get(j).inline().isEmpty();
                if (both) {
                    diagnostics.problem(
                            "helmReleases[" + i + "].values[" + j + "]",
                            "valuesFile and inline are mutually exclusive",
                            "Split them into two items. The later item takes precedence");
                }
            }
        }
    }

    /** Helm identifies a release by its name and namespace. */
    private static void distinctHelmReleases(KubeOneCluster cluster, Diagnostics diagnostics) {
        Map<String, Integer> seen = new HashMap<>();
        for (int i = 0; i < cluster.helmReleases().size(); i++) {
            HelmRelease release = cluster.helmReleases().get(i);
            boolean known =
                    !release.releaseName().isEmpty() && !release.namespace().isEmpty();
            Integer first = known ? seen.putIfAbsent(release.namespace() + "/" + release.releaseName(), i) : null;
            if (first != null) {
                diagnostics.problem(
                        "helmReleases[" + i + "]",
                        "is the same release as helmReleases[" + first + "]",
                        "Choose another releaseName");
            }
        }
    }

    /** With duplicate addons, it would be ambiguous which parameters apply. */
    private static void distinctAddons(KubeOneCluster cluster, Diagnostics diagnostics) {
        List<String> names =
                cluster.addons().addons().stream().map(Addons.Addon::name).toList();
        for (int i = 0; i < names.size(); i++) {
            int first = names.indexOf(names.get(i));
            if (!names.get(i).isEmpty() && first < i) {
                String message = "addons.addons[" + first + "] has the same name";
                diagnostics.problem("addons.addons[" + i + "].name", message, "Remove one of them");
            }
        }
    }

    /** An addon cannot wait for a release that is never installed. */
    private static void addonDependenciesExist(KubeOneCluster cluster, Diagnostics diagnostics) {
        if (cluster.addons() == null) {
            return;
        }
        var releases =
                cluster.helmReleases().stream().map(HelmRelease::releaseName).toList();
        var addons = cluster.addons().addons();
        for (int i = 0; i < addons.size(); i++) {
            var addon = addons.get(i);
            for (int n = 0; n < addon.dependsOn().size(); n++) {
                var release = addon.dependsOn().get(n);
                if (!addon.delete() && !release.isEmpty() && !releases.contains(release)) {
                    diagnostics.problem(
                            "addons.addons[" + i + "].dependsOn[" + n + "]",
                            "no Helm release has this releaseName",
                            "Add the release to helmReleases, or remove this entry");
                }
            }
        }
    }

    /** Warns because manifests written for KubeOne may rely on these fields having no effect. */
    private static void ignoredAddonFields(KubeOneCluster cluster, Diagnostics diagnostics) {
        if (!cluster.addons().enable()) {
            diagnostics.warning(
                    "addons.enable", "false disables all addons, whereas KubeOne ignores this field and applies them");
        }
        if (!cluster.addons().globalParams().isEmpty()) {
            diagnostics.warning(
                    "addons.globalParams",
                    "is passed to the templates of all addons, whereas KubeOne ignores this field");
        }
    }
}
