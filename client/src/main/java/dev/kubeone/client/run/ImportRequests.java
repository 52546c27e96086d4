package dev.kubeone.client.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.console.PrivateFile;
import dev.kubeone.client.server.Server;
import dev.kubeone.manifests.loading.ImportedManifest;
import dev.kubeone.manifests.loading.ManifestSource;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.imports.ImportAnswer;
import dev.kubeone.model.imports.ImportRequest;
import dev.kubeone.model.imports.Imported;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.sealing.RecipientKey;
import dev.kubeone.workflows.trust.WorkflowTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Completes a manifest from a running cluster. The settings travel encrypted with a key that exists only in this process. */
public record ImportRequests(ConsoleContext console, Server server) {
    /** @param directory for the files that the manifest references, relative to it */
    public void complete(ManifestSource source, ImportedManifest manifest, KubeOneCluster sent, String directory) {
        var key = RecipientKey.generate();
        var request = new ImportRequest(sent, manifest.seeded(), directory.replaceFirst("/+$", ""), key.publicKeyset());
        var imported = Imported.of(key.opener()
                .open(
                        WorkerRequest.start(
                                        server,
                                        WorkflowTypes.IMPORT,
                                        "read the cluster's settings",
                                        sent.name(),
                                        request)
                                .result(ImportAnswer.class)
                                .sealed(),
                        sent.name()));
        if (imported.managed() && manifest.isFresh()) {
            throw FailureKind.USAGE.error(
                    "import the cluster",
                    "",
                    "it was installed from a manifest, and a new one would lack its pod network, addons and machines",
                    "pass that manifest with -m FILE");
        }
        save(source.folder(), directory, imported.files());
        manifest.complete(imported);
    }

    /** Nothing is written if one file would be replaced. */
    private void save(Path base, String directory, Map<String, String> files) {
        var root = base.resolve(directory).normalize();
        try {
            for (var file : files.entrySet()) {
                var path = base.resolve(file.getKey()).normalize();
                if (!path.startsWith(root)
                        || (Files.exists(path)
                                && !Arrays.equals(
                                        Files.readAllBytes(path),
                                        file.getValue().getBytes(UTF_8)))) {
                    throw refused(path.toString(), "it exists with other content, or is outside " + directory, null);
                }
            }
            for (var file : files.entrySet()) {
                var path = base.resolve(file.getKey()).normalize();
                Files.createDirectories(Objects.requireNonNull(path.getParent()));
                PrivateFile.write(
                        path,
                        file.getValue().getBytes(UTF_8),
                        "an imported file",
                        "choose another directory with --files");
                console.err().println("saved " + file.getKey());
            }
        } catch (IOException e) {
            throw refused(root.toString(), e.toString(), e);
        }
    }

    private static OperatorException refused(String path, String why, @Nullable Throwable cause) {
        return FailureKind.USAGE.error(
                "save an imported file", path, why, "choose another directory with --files", cause);
    }
}
