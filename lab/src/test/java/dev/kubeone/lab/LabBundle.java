package dev.kubeone.lab;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates bundles as on a machine with internet access, on which the public names resolve to the lab's mirror. */
public final class LabBundle {
    static final Path CACHE = Path.of(System.getenv().getOrDefault("LAB_CACHE", "/var/cache/kubeone-lab"));

    /** The packages of Debian 12 that the built-in endpoint needs. */
    public static final Path DISTRIBUTION = CACHE.resolve("deb/distribution");

    private LabBundle() {}

    /** Creates the manifest's bundle and pins it. Returns the output. */
    public static String create(ChangingCluster cluster, String... flags) {
        return create(Checkout.CLIENT, cluster, flags);
    }

    static String create(Path client, ChangingCluster cluster, String... flags) {
        Program.run(Map.of(), Checkout.ROOT.resolve("lab/lib/temporal.sh").toString(), "publish")
                .mustSucceed();
        var command = Stream.of(
                client.toString(), "bundle", "create", "-m", cluster.manifest().toString());
        var output = Program.run(
                        environment(cluster),
                        Stream.concat(command, Stream.of(flags)).toArray(String[]::new))
                .mustSucceed()
                .output();
        cluster.change(
                "packageSources: {bundle: {digest: '" + output.replaceFirst("(?s).*  digest: (\\S+).*", "$1") + "'}}");
        return output;
    }

    private static Map<String, String> environment(ChangingCluster cluster) {
        var front = cluster.address(0).replaceFirst("\\d+$", "2 ");
        var names = Checkout.read("lab/lib/well-known-names.txt")
                .lines()
                .filter(line -> line.matches("\\w.*"))
                .map(line -> front + line.split(" ")[0]);
        var file = LabCluster.write(
                Checkout.outputs().resolve("public-names"),
                names.collect(Collectors.joining("\n", "127.0.0.1 localhost\n", "\n")));
        var resolver = "-Djdk.net.hosts.file=" + file;
        return Map.of(
                "KUBEONE_CLIENT_JAVA_OPTS",
                resolver,
                "KUBEONE_WORKER_JAVA_OPTS",
                resolver,
                "SSL_CERT_FILE",
                CACHE.resolve("tls/ca.crt").toString(),
                "NO_PROXY",
                "*",
                "no_proxy",
                "*");
    }
}
