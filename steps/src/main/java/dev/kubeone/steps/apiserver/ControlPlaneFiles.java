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

/** Files on control planes that the API server's flags name. Each must be there before the server starts. */
public final class ControlPlaneFiles {
    /**
     * Contents of the files, those that the manifest asks for. Stored plans and ledgers on hosts have four of them by their
     * own names; a file of any other feature needs none.
     *
     * @param apiServerFile all others: the content of the n-th is "n", and where it is on the host is "n__PATH"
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
     * One of them.
     *
     * @param content the text, or what stands for it in a step's inputs
     * @param digest SHA-256 of the text in hex
     */
    public record HostFile(String path, String content, String digest) {}

    /** Those that the manifest asks for. */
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

    /** Their contents as inputs of a step that makes or moves a control plane. */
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

    /** Where any of them may be, for those who look at hosts. */
    public static List<String> paths() {
        return Stream.concat(
                        ApiServerFeatures.ALL.stream().flatMap(ApiServerFeature::files),
                        Stream.of(AdmissionConfiguration.FILE))
                .map(ApiServerFeature.HostFile::path)
                .toList();
    }
}
