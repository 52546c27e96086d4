package dev.kubeone.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A test with any other tag would never run. */
class TierTest {
    private static final Pattern TAG = Pattern.compile("@Tag\\((.*)\\)");

    @Test
    void everyTagIsATier() throws IOException {
        var used = new HashSet<String>();
        try (var modules =
                Files.newDirectoryStream(Path.of(".."), each -> Files.exists(each.resolve("src/test/java")))) {
            for (var module : modules) {
                try (var files = Files.walk(module.resolve("src/test/java"))) {
                    for (var file : files.filter(each -> each.toString().endsWith(".java"))
                            .toList()) {
                        TAG.matcher(Files.readString(file)).results().forEach(tag -> used.add(tag.group(1)));
                    }
                }
            }
        }

        assertThat(used).containsExactlyInAnyOrder("Tier.CHAIN", "Tier.NIGHTLY", "Tier.RELEASE");
    }
}
