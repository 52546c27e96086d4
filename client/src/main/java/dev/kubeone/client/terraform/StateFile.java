package dev.kubeone.client.terraform;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Locates the local Terraform state in a directory. If the state is remote or encrypted, only Terraform can read the
 * outputs, and any leftover local file is stale.
 */
final class StateFile {
    private static final Pattern BACKEND = Pattern.compile("\"backend\"\\s*:\\s*\\{\\s*\"type\"\\s*:\\s*\"([^\"]*)\"");
    private static final Pattern ENCRYPTED = Pattern.compile("\"encrypted_data\"\\s*:");
    private static final int MOST = 4096;

    private StateFile() {}

    /** @param workspace the value of TF_WORKSPACE, or "" */
    static Optional<Path> in(Path directory, String workspace) {
        var settings = directory.resolve(".terraform");
        var backend = BACKEND.matcher(beginning(settings.resolve("terraform.tfstate")));
        if (backend.find() && !backend.group(1).equals("local")) {
            return Optional.empty();
        }
        var chosen =
                workspace.isEmpty() ? beginning(settings.resolve("environment")).strip() : workspace;
        var file = chosen.isEmpty() || chosen.equals("default")
                ? directory.resolve("terraform.tfstate")
                : directory.resolve("terraform.tfstate.d").resolve(chosen).resolve("terraform.tfstate");
        var text = beginning(file);
        return text.isBlank() || ENCRYPTED.matcher(text).find() ? Optional.empty() : Optional.of(file);
    }

    private static String beginning(Path file) {
        if (!Files.isRegularFile(file)) {
            return "";
        }
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MOST), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw TerraformSource.failure(
                    file.toString(),
                    "could not read the file",
                    "fix its permissions, or pass another source to -t",
                    unreadable);
        }
    }
}
