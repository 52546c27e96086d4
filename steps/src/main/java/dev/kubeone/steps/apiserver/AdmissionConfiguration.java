package dev.kubeone.steps.apiserver;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.steps.render.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The file that lists the configuration files of the admission plugins. */
public final class AdmissionConfiguration implements ApiServerFeature.Content {
    /** The directory of admission plugin configuration in the API server's pod. */
    public static final String DIRECTORY = "/etc/kubernetes/kubeone/admission";

    public static final ApiServerFeature.HostFile FILE =
            new ApiServerFeature.HostFile(DIRECTORY + "/config.yaml", new AdmissionConfiguration(), "");

    /** Whether any plugin has a configuration. */
    public static boolean wanted(KubeOneCluster manifest) {
        return !configurations(manifest).isEmpty();
    }

    @Override
    public String text(KubeOneCluster manifest, NamedFiles files) {
        var plugins = new ArrayList<Map<String, Object>>();
        // Paths are relative to the containing file.
        configurations(manifest)
                .forEach(file -> plugins.add(Yaml.fields()
                        .put("name", file.configures())
                        .put("path", file.path().substring(DIRECTORY.length() + 1))
                        .map()));
        return Yaml.documents(List.of(Yaml.fields()
                .put("apiVersion", "apiserver.config.k8s.io/v1")
                .put("kind", "AdmissionConfiguration")
                .put("plugins", plugins)
                .map()));
    }

    @Override
    public String digest(KubeOneCluster manifest, NamedFiles files) {
        return NamedFiles.digest(text(manifest, files));
    }

    private static List<ApiServerFeature.HostFile> configurations(KubeOneCluster manifest) {
        return ApiServerFeatures.wanted(manifest)
                .flatMap(ApiServerFeature::files)
                .filter(file -> !file.configures().isEmpty())
                .toList();
    }
}
