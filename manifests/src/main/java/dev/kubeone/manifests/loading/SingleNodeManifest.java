package dev.kubeone.manifests.loading;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.reading.SingleNode;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestPaths;
import dev.kubeone.model.messages.FileBundle;
import java.nio.file.Path;

/** Loads the manifest of a cluster on this machine. */
public record SingleNodeManifest(ManifestSource source, SingleNode node) {

    /** Like {@link ManifestSource#load}. */
    public ManifestFile load() {
        var path = source.directory().resolve(source.file()).toAbsolutePath().normalize();
        var content = ManifestSource.content(source.file(), source.directory());
        return load(ManifestReader.of(content), source.file(), path.resolveSibling(""));
    }

    /** Uses default settings instead of the file. */
    public ManifestFile generate(String version) {
        var text =
                "{apiVersion: kubeone.k8c.io/v1beta2, kind: KubeOneCluster, versions: {kubernetes: " + version + "}}";
        return load(ManifestReader.of(text), "the generated manifest", source.directory());
    }

    private ManifestFile load(ManifestReader reader, String name, Path directory) {
        var files = new DirectoryFiles(directory, source.directory());
        var reading = reader.named(name)
                .with(source.credentials())
                .on(node)
                .beside(files)
                .read();
        if (!reading.problems().isEmpty()) {
            throw new ManifestRefusedException(name, reading.problems(), reading.warnings());
        }
        return new ManifestFile(
                local(reading.manifest(), directory),
                source.fitting(files.bundle(reading.manifest()), FileBundle.MAX_BYTES),
                reading.warnings(),
                new InlineSecrets(reading.secrets(), sealer -> local(reading.sealed(sealer), directory)),
                ProviderSecrets.NONE);
    }

    private static KubeOneCluster local(KubeOneCluster manifest, Path directory) {
        return SingleNode.withoutSsh(ManifestPaths.absolute(manifest, directory));
    }
}
