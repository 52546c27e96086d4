package dev.kubeone.steps.apiserver;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.InputFamily;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The files referenced by API server flags. They must exist before the API server starts. */
public final class ControlPlaneFiles {
    /**
     * The contents of the required files. Four have dedicated names because stored plans and host ledgers use them;
     * files of other features do not need one.
     *
     * @param apiServerFile all other files: "n" is the content of the nth file and "n__PATH" is its path on the host
     */
    public record Inputs(
            Optional<String> auditPolicy,
            Optional<String> admissionConfig,
            Optional<String> eventRateLimit,
            Optional<String> podNodeSelector,
            InputFamily apiServerFile) {
        public static final Inputs NONE = inputs(Map.of());
    }

    private ControlPlaneFiles() {}

    /**
     * A rendered file.
     *
     * @param content the text, or a reference to it for a step's inputs
     * @param digest SHA-256 of the text in hex
     */
    public record HostFile(String path, String content, String digest) {}

    /** Returns the files that the manifest requires. */
    public static List<HostFile> of(KubeOneCluster manifest, NamedFiles files) {
        var admission = AdmissionConfiguration.wanted(manifest)
                ? Stream.of(AdmissionConfiguration.FILE)
                : Stream.<ApiServerFeature.HostFile>of();
        return Stream.concat(admission, ApiServerFeatures.wanted(manifest).flatMap(ApiServerFeature::files))
                .map(file -> rendered(file, manifest, files))
                .toList();
    }

    private static HostFile rendered(ApiServerFeature.HostFile file, KubeOneCluster manifest, NamedFiles files) {
        return new HostFile(
                file.path(),
                file.content().text(manifest, files),
                file.content().digest(manifest, files));
    }

    /** Returns the inputs for a step that creates or upgrades a control plane node. */
    public static Inputs inputs(ClusterView view) {
        var contents = new LinkedHashMap<String, String>();
        of(view.manifest(), view.files()).forEach(file -> contents.put(file.path(), file.content()));
        return inputs(contents);
    }

    /** @param contents by path */
    public static Inputs inputs(Map<String, String> contents) {
        var others = new LinkedHashMap<>(contents);
        return new Inputs(
                Optional.ofNullable(others.remove(AuditPolicy.PATH)),
                Optional.ofNullable(others.remove(AdmissionConfiguration.FILE.path())),
                Optional.ofNullable(others.remove(EventRateLimit.PATH)),
                Optional.ofNullable(others.remove(PodNodeSelector.PATH)),
                numbered(others));
    }

    private static InputFamily numbered(Map<String, String> contents) {
        var values = new TreeMap<String, String>();
        contents.forEach((path, content) -> {
            var number = values.size() / 2;
            values.put(String.valueOf(number), content);
            values.put(number + "__PATH", path);
        });
        return new InputFamily(values);
    }

    /** Returns all possible paths, for host observation. */
    public static List<String> paths() {
        return Stream.concat(
                        ApiServerFeatures.ALL.stream().flatMap(ApiServerFeature::files),
                        Stream.of(AdmissionConfiguration.FILE))
                .map(ApiServerFeature.HostFile::path)
                .toList();
    }
}
