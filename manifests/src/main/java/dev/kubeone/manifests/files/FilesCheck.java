package dev.kubeone.manifests.files;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.model.beside.FileRefusedException;
import dev.kubeone.model.beside.FileText;
import dev.kubeone.model.beside.RelativeFiles;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;

/** Validates every file that a manifest references and reports problems at the referencing field. */
public record FilesCheck(RelativeFiles files, Diagnostics diagnostics) {
    /** The maximum size in bytes of a packaged chart that is sent to the worker. */
    public static final int LARGEST_CHART = InputLimit.CHART_ARCHIVE.most();

    private static final int LARGEST_CHART_FILE = 256_000;

    public void check(KubeOneCluster cluster) {
        NamedFile.of(cluster).stream()
                .filter(file -> !diagnostics.unread(file.field()))
                .forEach(this::check);
        charts(cluster.helmReleases());
        String addons = cluster.addons() != null && cluster.addons().enable()
                ? cluster.addons().path()
                : "";
        if (!addons.isEmpty() && !diagnostics.unread("addons.path")) {
            refusable("addons.path", addons, () -> {
                files.requireAddons(addons);
                files.hidden(addons)
                        .forEach(name -> diagnostics.warning(
                                "addons.path",
                                "contains the hidden file " + name + ", which is not applied. Rename it to apply it"));
            });
        }
    }

    /** A chart without a repository or URL is a directory or archive relative to the manifest. */
    private void charts(List<HelmRelease> releases) {
        for (int i = 0; i < releases.size(); i++) {
            HelmRelease release = releases.get(i);
            String field = NamedFile.helmChart(i);
            if (release.besideManifest()
                    && !diagnostics.unread(field)
                    && !diagnostics.unread("helmReleases[" + i + "].repoURL")) {
                boolean packed = release.chart().endsWith(".tgz");
                String suffix = packed ? "" : "/Chart.yaml";
                refusable(
                        field,
                        release.chart() + suffix,
                        () -> files.read(
                                located(field, release.chart() + suffix), packed ? LARGEST_CHART : LARGEST_CHART_FILE));
            }
        }
    }

    private void check(NamedFile file) {
        refusable(file.field(), file.path(), () -> {
            boolean values = file.kind() == FileKind.HELM_VALUES;
            files.read(
                            values ? located(file.field(), file.path()) : file.path(),
                            file.kind().largest())
                    .map(FileText::of)
                    .ifPresent(values ? text -> values(file, new ValuesFile(text)) : text -> content(file, text));
        });
    }

    private String located(String field, String path) {
        RelativeFiles.Located located = files.locate(path);
        if (!located.warning().isEmpty()) {
            diagnostics.warning(field, path + " " + located.warning());
        }
        return located.path();
    }

    private void refusable(String field, String path, Runnable look) {
        try {
            look.run();
        } catch (FileRefusedException refused) {
            diagnostics.problem(field, path + " " + refused.getMessage(), refused.hint());
        }
    }

    private void content(NamedFile file, String text) {
        if (!file.kind().holds(text)) {
            diagnostics.problem(
                    file.field(), file.path() + " is not " + file.kind().expects(), "");
        }
    }

    private void values(NamedFile file, ValuesFile values) {
        values.problem()
                .ifPresentOrElse(
                        why -> diagnostics.problem(
                                file.field(),
                                file.path() + " is not " + file.kind().expects() + " (" + why + ")",
                                ""),
                        () -> values.warnings()
                                .forEach(warning -> diagnostics.warning(file.field(), file.path() + " " + warning)));
    }
}
