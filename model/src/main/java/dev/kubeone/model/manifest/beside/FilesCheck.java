package dev.kubeone.model.manifest.beside;

import dev.kubeone.model.beside.FileRefusedException;
import dev.kubeone.model.beside.RelativeFiles;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import dev.kubeone.model.schema.FreeMap;
import dev.kubeone.model.schema.YamlPath;
import dev.kubeone.model.schema.YamlTree;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Validates every file that a manifest references and reports problems at the referencing field. */
public final class FilesCheck {
    /** The maximum size in bytes of a packaged chart that is sent to the worker. */
    public static final int LARGEST_CHART = 8_000_000;

    private static final int LARGEST_CHART_FILE = 256_000;

    private final RelativeFiles files;
    private final Findings findings;

    public FilesCheck(RelativeFiles files, Findings findings) {
        this.files = files;
        this.findings = findings;
    }

    public void check(KubeOneCluster cluster) {
        NamedFile.of(cluster).stream()
                .filter(file -> !findings.unread(file.field()))
                .forEach(this::check);
        charts(cluster.helmReleases());
        String addons = cluster.addons() != null && cluster.addons().enable()
                ? cluster.addons().path()
                : "";
        if (!addons.isEmpty() && !findings.unread("addons.path")) {
            refusable("addons.path", addons, () -> secretsShown(files.folder(addons)));
        }
    }

    private void secretsShown(List<String> names) {
        if (!names.isEmpty()) {
            findings.warning(
                    "addons.path",
                    "contains a Secret in " + String.join(", ", names)
                            + ". Addons are stored unencrypted in the workflow history, so anyone who can read the history "
                            + "can read the Secret. Create it from within the cluster instead");
        }
    }

    /** A chart without a repository or URL is a directory or archive relative to the manifest. */
    private void charts(List<HelmRelease> releases) {
        for (int i = 0; i < releases.size(); i++) {
            HelmRelease release = releases.get(i);
            String field = NamedFile.helmChart(i);
            if (release.besideManifest()
                    && !findings.unread(field)
                    && !findings.unread("helmReleases[" + i + "].repoURL")) {
                boolean packed = release.chart().endsWith(".tgz");
                String chart = release.chart() + (packed ? "" : "/Chart.yaml");
                refusable(field, chart, () -> files.read(chart, packed ? LARGEST_CHART : LARGEST_CHART_FILE));
            }
        }
    }

    private void check(NamedFile file) {
        refusable(
                file.field(),
                file.path(),
                () -> files.read(file.path(), file.kind().largest()).ifPresent(bytes -> content(file, bytes)));
    }

    private void refusable(String field, String path, Runnable look) {
        try {
            look.run();
        } catch (FileRefusedException refused) {
            findings.problem(field, path + " " + refused.getMessage(), refused.hint());
        }
    }

    private void content(NamedFile file, byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            if (!file.kind().holds(text)) {
                findings.problem(
                        file.field(), file.path() + " is not " + file.kind().expects(), "");
            } else if (file.kind() == FileKind.HELM_VALUES && holdsSecrets(text)) {
                findings.warning(
                        file.field(),
                        file.path()
                                + " appears to contain a secret, and the file is stored unencrypted in the workflow history. "
                                + "Move the value to inline, where it is sealed");
            }
        } catch (CharacterCodingException notUtf8) {
            findings.problem(file.field(), file.path() + " is not valid UTF-8", "Save it as UTF-8");
        }
    }

    private static boolean holdsSecrets(String text) {
        AtomicInteger secrets = new AtomicInteger();
        Findings own = new Findings(secret -> "sealed:" + secrets.incrementAndGet());
        YamlTree.parse(text, own).ifPresent(root -> new FreeMap().read(root, YamlPath.ROOT, own));
        return secrets.get() > 0;
    }
}
