package dev.kubeone.client.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Reads the pinned Temporal versions from the {@code go.mod} resource. */
final class TemporalVersion {
    /** The Temporal CLI, which includes the server used in local mode. */
    static final String PROGRAM = "github.com/temporalio/cli";

    static final String SERVER = "go.temporal.io/server";
    static final String WEB_UI = "github.com/temporalio/ui-server/v2";

    private TemporalVersion() {}

    /** Returns the version of a module, such as 1.8.2. */
    static String of(String module) {
        return goMod().lines()
                .map(line -> line.replace("//", "").strip().split(" "))
                .filter(words -> words.length == 2 && words[0].equals(module))
                .map(words -> words[1].substring(1))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("go.mod does not list " + module));
    }

    /** Returns the {@code go.mod} used to build the Temporal binaries. */
    static String goMod() {
        try (var in = TemporalVersion.class.getResourceAsStream("go.mod")) {
            if (in == null) {
                throw new IllegalStateException("missing go.mod resource for " + TemporalVersion.class);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException cause) {
            throw new UncheckedIOException("could not read the Temporal versions", cause);
        }
    }
}
