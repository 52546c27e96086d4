package dev.kubeone.client.local;

import dev.kubeone.catalog.resources.Resource;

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
        return new Resource(TemporalVersion.class, "go.mod").text();
    }
}
