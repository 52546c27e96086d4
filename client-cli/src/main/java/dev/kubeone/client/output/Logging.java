package dev.kubeone.client.output;

import java.util.logging.Level;
import java.util.logging.Logger;

/** Disables library logging. The client prints its own messages. */
public final class Logging {
    /** gRPC uses java.util.logging, which loses the level of a logger that is no longer strongly referenced. */
    private static final Logger GRPC = Logger.getLogger("io.grpc");

    private Logging() {}

    /**
     * Must be called before any library is used. Prevents SLF4J from discovering and initializing a logging backend,
     * which takes longer than reading a manifest.
     */
    public static void quiet() {
        GRPC.setLevel(Level.OFF);
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        // Suppress the SLF4J notice about the selected provider.
        System.setProperty("slf4j.internal.verbosity", "WARN");
    }
}
