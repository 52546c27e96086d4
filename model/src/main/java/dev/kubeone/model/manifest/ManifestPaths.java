package dev.kubeone.model.manifest;

import java.nio.file.Path;
import java.util.TreeMap;

/** Makes the paths in a manifest independent of the working directory. */
public final class ManifestPaths {
    private ManifestPaths() {}

    /**
     * Returns the manifest with absolute paths for SSH files, the addons directory and the bundle.
     *
     * @param baseDir the manifest's directory, against which relative paths are resolved; {@code ~} is the home
     *     directory
     */
    public static KubeOneCluster absolute(KubeOneCluster cluster, Path baseDir) {
        Path base = baseDir.toAbsolutePath();
        return cluster.toBuilder()
                .controlPlane(new ControlPlane(
                        cluster.controlPlane().hosts().stream()
                                .map(host -> absolute(host, base))
                                .toList(),
                        cluster.controlPlane().nodeSets()))
                .staticWorkers(new StaticWorkers(cluster.staticWorkers().hosts().stream()
                        .map(host -> absolute(host, base))
                        .toList()))
                .addons(absolute(cluster.addons(), base))
                .packageSources(absolute(cluster.packageSources(), base))
                .build();
    }

    private static PackageSources absolute(PackageSources sources, Path base) {
        var bundle = sources.bundle();
        if (bundle == null) {
            return sources;
        }
        var packages = new TreeMap<>(bundle.packages());
        packages.replaceAll((system, directory) -> absolute(directory, base));
        return sources.with(new PackageSources.Bundle(
                absolute(bundle.file(), base),
                bundle.digest(),
                bundle.systems(),
                bundle.architectures(),
                bundle.images(),
                packages));
    }

    private static Addons absolute(Addons addons, Path base) {
        return new Addons(
                addons.enable(),
                addons.globalParams(),
                absolute(addons.path(), base),
                addons.addons(),
                addons.deleteData());
    }

    private static HostConfig absolute(HostConfig host, Path base) {
        return host.toBuilder()
                .sshPrivateKeyFile(absolute(host.sshPrivateKeyFile(), base))
                .sshCertFile(absolute(host.sshCertFile(), base))
                .bastionPrivateKeyFile(absolute(host.bastionPrivateKeyFile(), base))
                .build();
    }

    private static String absolute(String path, Path base) {
        return path.isEmpty() ? path : resolve(path, base).toString();
    }

    /** Resolves a manifest path against {@code base} and expands {@code ~} to the home directory. */
    public static Path resolve(String path, Path base) {
        boolean home = path.equals("~") || path.startsWith("~/");
        Path start = home ? Path.of(System.getProperty("user.home")) : base;
        return start.resolve(home ? path.substring(1).replaceFirst("^/+", "") : path)
                .normalize();
    }
}
