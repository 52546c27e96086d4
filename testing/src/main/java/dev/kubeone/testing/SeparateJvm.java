package dev.kubeone.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs code in a JVM of its own, because proxies, CAs, Helm and the AWS SDK are configured by the process environment. */
public final class SeparateJvm {
    private SeparateJvm() {}

    /**
     * Runs a main class and returns its output.
     *
     * @param home its home and temporary directory
     * @param environment replaces the environment of the test
     */
    public static String run(Path home, Map<String, String> environment, Class<?> main, String... arguments)
            throws IOException {
        Files.createDirectories(home);
        var command = new ArrayList<>(
                List.of("env", "-i", "HOME=" + home, "TMPDIR=" + home, "AWS_EC2_METADATA_DISABLED=true"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + home,
                "-Djava.io.tmpdir=" + home,
                "-Dlogback.configurationFile=" + System.getProperty("logback.configurationFile"),
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        return Processes.run(Files.createTempFile(home, "worker", ".log"), Map.of(), command.toArray(String[]::new));
    }
}
