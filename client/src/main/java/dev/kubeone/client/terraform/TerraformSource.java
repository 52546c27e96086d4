package dev.kubeone.client.terraform;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.manifests.loading.BoundedFile;
import dev.kubeone.manifests.terraform.TerraformFile;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the source given to {@code -t}: a file, {@code -} for standard input, or a Terraform working directory. */
public final class TerraformSource {
    // A state file contains every resource and can reach tens of megabytes for a large infrastructure.
    private static final int LARGEST = InputLimit.TERRAFORM_OUTPUT.most();
    private static final String HINT = "pass a file, - for standard input, or a Terraform working directory to -t";

    private TerraformSource() {}

    /**
     * Reads the outputs.
     *
     * @param source the flag value, or "" for none
     * @throws OperatorException if the source cannot be read; the message never contains an output value
     */
    public static TerraformFile read(String source, ConsoleContext console) {
        if (source.isEmpty()) {
            return TerraformFile.NONE;
        }
        if (source.equals("-")) {
            return new TerraformFile("(standard input)", standardInput(console));
        }
        var path = console.directory().resolve(source);
        if (Files.isDirectory(path)) {
            return folder(source, path, console);
        }
        return new TerraformFile(source, file(source, path));
    }

    private static TerraformFile folder(String source, Path directory, ConsoleContext console) {
        Optional<Path> state = StateFile.in(directory, console.environment("TF_WORKSPACE"));
        if (state.isPresent()) {
            var name = Path.of(source)
                    .resolve(directory.relativize(state.get()))
                    .normalize()
                    .toString();
            return new TerraformFile(name, file(name, state.get()));
        }
        return new TerraformFile(source, new TerraformProgram(console).outputs(directory));
    }

    private static byte[] file(String name, Path path) {
        try {
            if (!Files.exists(path)) {
                throw failure(name, "no such file or directory", HINT, null);
            }
            return BoundedFile.read(path, LARGEST)
                    .orElseThrow(
                            () -> failure(name, "the file is larger than " + LARGEST / 1_000_000 + " MB", HINT, null));
        } catch (IOException cause) {
            throw failure(name, "could not read the file (" + cause.getClass().getSimpleName() + ")", HINT, cause);
        }
    }

    private static byte[] standardInput(ConsoleContext console) {
        var text = new StringBuilder();
        var buffer = new char[8192];
        try {
            Reader in = console.in();
            for (var read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                text.append(buffer, 0, read);
                if (text.length() > LARGEST) {
                    throw failure("-", "the input is larger than " + LARGEST / 1_000_000 + " MB", HINT, null);
                }
            }
        } catch (CharacterCodingException cause) {
            throw failure(
                    "-", "the input is not valid UTF-8 or UTF-16", "pass the output of terraform output -json", cause);
        } catch (IOException cause) {
            throw failure("-", "could not read standard input", HINT, cause);
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    static OperatorException failure(String where, String why, String next, @Nullable Throwable cause) {
        return FailureKind.MANIFEST.error("read Terraform's outputs", where, why, next, cause);
    }
}
