package dev.kubeone.manifests.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compares output with a golden file. {@code -Dgolden.update=true} updates the file instead. */
public final class Golden {
    private Golden() {}

    public static void check(Path file, String actual) throws IOException {
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(file, actual);
        }
        assertThat(file)
                .as("write it with -Dgolden.update=true, then read what it says")
                .exists();
        assertThat(actual).as(file.toString()).isEqualTo(Files.readString(file));
    }
}
