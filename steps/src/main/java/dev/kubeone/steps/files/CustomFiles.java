package dev.kubeone.steps.files;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.CustomFile;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import java.util.stream.Stream;

/** The manifest's {@code files}. */
public final class CustomFiles extends Feature {
    public CustomFiles() {
        super("files", DriftKind.files, "the files that the manifest puts on hosts");
        // A file is removed last, when no component needs it for a rollback.
        add(HostPhase.PREPARE, new WriteFiles());
        add(HostPhase.MEMBER, new RemoveFiles());
    }

    @Override
    public Stream<String> files(KubeOneCluster manifest, OsCatalog catalog) {
        return manifest.files().stream().filter(file -> file.secret().isEmpty()).map(CustomFile::path);
    }
}
