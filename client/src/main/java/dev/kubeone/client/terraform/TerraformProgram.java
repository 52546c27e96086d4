package dev.kubeone.client.terraform;

import dev.kubeone.client.console.ConsoleContext;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads the outputs of a directory by running Terraform, or OpenTofu if Terraform is not installed. */
record TerraformProgram(ConsoleContext console) {
    private static final List<String> NAMES = List.of("terraform", "tofu");
    private static final int LARGEST = 8_000_000;
    private static final int LONGEST_COMPLAINT = 600;
    private static final int PATIENCE_SECONDS = 60;

    byte[] outputs(Path directory) {
        var program = NAMES.stream()
                .flatMap(name -> found(name).stream())
                .findFirst()
                .orElseThrow(() -> TerraformSource.failure(
                        directory.toString(),
                        "the directory has no state file, and neither terraform nor tofu is on PATH",
                        "install one of them, or pass the output of terraform output -json to -t",
                        null));
        try {
            return run(program, directory);
        } catch (IOException | UncheckedIOException | CompletionException cause) {
            throw failure(program, directory, "could not run the command or read its output", cause);
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
            throw failure(program, directory, "interrupted", cause);
        }
    }

    private Optional<Path> found(String name) {
        return Arrays.stream(console.environment("PATH").split(File.pathSeparator, -1))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    private byte[] run(Path program, Path directory) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(program.toString(), "output", "-no-color", "-json")
                .directory(directory.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
        builder.environment().clear();
        builder.environment().putAll(console.environment());
        builder.environment().put("TF_IN_AUTOMATION", "1");
        builder.environment().put("TF_INPUT", "0");
        var process = builder.start();
        try {
            var out = CompletableFuture.supplyAsync(() -> head(process.getInputStream(), LARGEST));
            var err = CompletableFuture.supplyAsync(() -> head(process.getErrorStream(), LONGEST_COMPLAINT));
            if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw failure(program, directory, "timed out after " + PATIENCE_SECONDS + " seconds", null);
            }
            if (process.exitValue() != 0) {
                throw failure(
                        program, directory, "exited with code " + process.exitValue() + ": " + line(err.join()), null);
            }
            return out.join();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    // Drains the stream so that the process never blocks on a full pipe, and keeps only the beginning.
    private static byte[] head(InputStream in, int most) {
        var kept = new ByteArrayOutputStream();
        var buffer = new byte[8192];
        try (in) {
            for (var read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                kept.write(buffer, 0, Math.min(read, Math.max(0, most - kept.size())));
            }
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
        return kept.toByteArray();
    }

    // Standard error describes only backend or directory problems. Output values are written to standard output.
    private static String line(byte[] complaint) {
        var text = new String(complaint, StandardCharsets.UTF_8).replaceAll("[\\s\\p{Cntrl}\u2577\u2502\u2575]+", " ");
        return text.isBlank() ? "no error output" : text.strip();
    }

    private static RuntimeException failure(Path program, Path directory, String why, @Nullable Throwable cause) {
        return TerraformSource.failure(
                directory.toString(),
                program + " output -json: " + why,
                "run the command in that directory, or pass a file with its output to -t",
                cause);
    }
}
