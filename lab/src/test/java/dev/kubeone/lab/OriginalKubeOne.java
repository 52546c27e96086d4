package dev.kubeone.lab;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** An unmodified KubeOne, whose binary the caller supplies, on lab hosts. */
public final class OriginalKubeOne {
    /** The environment variable with the binary's absolute path. */
    public static final String VARIABLE = "KUBEONE_ORIGINAL";

    private OriginalKubeOne() {}

    /** Gives the hosts a source of the packages that only KubeOne installs. */
    public static void prepare(LabHosts hosts) {
        hosts.names().forEach(host -> hosts.addSource(host, "kubeone"));
    }

    /** KubeOne expects host keys in another encoding. */
    public static String withoutHostKeys(String manifest) {
        return manifest.replaceAll("(?m)^ *sshHostPublicKey: .*\\n", "");
    }

    /** Runs in the manifest's directory, where KubeOne writes its kubeconfig and its backup. */
    public static Program.Ended apply(Path manifest) {
        var directory = manifest.getParent().toString();
        var command =
                List.of("env", "-C", directory, System.getenv(VARIABLE), "apply", "-y", "-m", manifest.toString());
        try (var kubeone = Program.start(Map.of("HOME", directory), command)) {
            return kubeone.await(Duration.ofMinutes(25)).mustSucceed();
        }
    }
}
