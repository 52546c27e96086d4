package dev.kubeone.manifests.files;

import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.NamedFiles;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A file that the manifest references.
 *
 * @param field the referencing field, such as {@code certificateAuthority.file}, which also identifies the file
 * @param path the path as written in the manifest
 * @param kind the required content
 */
public record NamedFile(String field, String path, FileKind kind) {
    public static final String CERTIFICATES = NamedFiles.CERTIFICATES;

    /** Inline certificates are transferred in the same way as a certificate file. */
    public static final String BUNDLE = "certificateAuthority.bundle";

    public static final String ADDONS = "addons.path";
    public static final String AUDIT_POLICY = "features.staticAuditLog.config.policyFilePath";
    public static final String EVENT_RATE_LIMIT = "features.eventRateLimit.config.configFilePath";
    public static final String POD_NODE_SELECTOR = "features.podNodeSelector.config.configFilePath";

    public static final String AUTHENTICATION = "features.authenticationConfiguration.configFilePath";

    /** Returns the files that the enabled features require, in a fixed order. */
    public static List<NamedFile> of(KubeOneCluster cluster) {
        List<NamedFile> files = new ArrayList<>();
        add(files, CERTIFICATES, cluster.certificateAuthority().file(), FileKind.CERTIFICATES);
        Features features = cluster.features();
        if (features.staticAuditLog().enable()) {
            add(files, AUDIT_POLICY, features.staticAuditLog().config().policyFilePath(), FileKind.AUDIT_POLICY);
        }
        if (features.eventRateLimit().enable()) {
            String path = features.eventRateLimit().config().configFilePath();
            add(files, EVENT_RATE_LIMIT, path, FileKind.EVENT_RATE_LIMIT);
        }
        if (features.podNodeSelector().enable()) {
            String path = features.podNodeSelector().config().configFilePath();
            add(files, POD_NODE_SELECTOR, path, FileKind.POD_NODE_SELECTOR);
        }
        if (features.authenticationConfiguration().enable()) {
            add(
                    files,
                    AUTHENTICATION,
                    features.authenticationConfiguration().configFilePath(),
                    FileKind.AUTHENTICATION);
        }
        for (int i = 0; i < cluster.files().size(); i++) {
            add(files, customFile(i), cluster.files().get(i).source(), FileKind.PLAIN_TEXT);
        }
        values(cluster, files);
        return List.copyOf(files);
    }

    /** Returns every path of a file or directory that is sent with the manifest, by its field. */
    public static Map<String, String> paths(KubeOneCluster cluster) {
        var paths = new LinkedHashMap<String, String>();
        of(cluster).forEach(file -> paths.put(file.field(), file.path()));
        for (int i = 0; i < cluster.helmReleases().size(); i++) {
            if (cluster.helmReleases().get(i).besideManifest()) {
                paths.put(helmChart(i), cluster.helmReleases().get(i).chart());
            }
        }
        if (cluster.addons().enable() && !cluster.addons().path().isEmpty()) {
            paths.put(ADDONS, cluster.addons().path());
        }
        return paths;
    }

    /** Returns the identifier of the source of a file on hosts. */
    public static String customFile(int index) {
        return "files[" + index + "].source";
    }

    /** Returns the identifier of a Helm values file. */
    public static String helmValues(int release, int values) {
        return "helmReleases[" + release + "].values[" + values + "].valuesFile";
    }

    /** Returns the identifier of a local chart, whose content is a {@code data:} URL with the packaged chart. */
    public static String helmChart(int release) {
        return "helmReleases[" + release + "].chart";
    }

    private static void values(KubeOneCluster cluster, List<NamedFile> files) {
        for (int r = 0; r < cluster.helmReleases().size(); r++) {
            List<HelmRelease.HelmValues> values = cluster.helmReleases().get(r).values();
            for (int v = 0; v < values.size(); v++) {
                add(files, helmValues(r, v), values.get(v).valuesFile(), FileKind.HELM_VALUES);
            }
        }
    }

    private static void add(List<NamedFile> files, String field, String path, FileKind kind) {
        if (!path.isEmpty()) {
            files.add(new NamedFile(field, path, kind));
        }
    }
}
