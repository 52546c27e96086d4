package dev.kubeone.steps.files;

import dev.kubeone.model.manifest.CustomFile;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.check.HostCheck;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The files that runs have written from the manifest's {@code files}. */
public final class CustomFilesCheck extends HostCheck<CustomFilesCheck.Facts> {
    public static final CustomFilesCheck FILES = new CustomFilesCheck();

    /** @param present the paths of the manifest that exist */
    public record Facts(List<Written> written, List<String> present) {}

    /** @param id see {@link WantedFile#id}; "" if the file was changed or deleted since */
    public record Written(String path, String id) {}

    private CustomFilesCheck() {
        super("files", "the manifest's files", Facts.class, 30);
    }

    @Override
    public Map<String, String> environment(KubeOneCluster manifest, HostConfig host) {
        return Map.of(
                "CUSTOM_FILES",
                manifest.files().stream().map(CustomFile::path).distinct().collect(Collectors.joining(" ")));
    }
}
