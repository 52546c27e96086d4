package dev.kubeone.testing;

import java.util.regex.Pattern;

/** Recognizes calls that create an HTTP client, for the architecture tests of the client and the worker. */
public final class HttpClients {
    private static final Pattern CREATION = Pattern.compile(String.join(
            "|",
            ".*Http(Async)?Client(\\$Builder)?\\.(newBuilder|newHttpClient|builder|create|<init>)",
            "java\\.net\\.URL\\.(openConnection|openStream|getContent)",
            "software\\.amazon\\..*(Client|DefaultCredentialsProvider)\\.(builder|create)",
            "io\\.fabric8\\..*ClientBuilder\\.<init>",
            "io\\.opentelemetry\\..*(Exporter|AutoConfiguredOpenTelemetrySdk)\\.(builder|getDefault|initialize)",
            "com\\.marcnuri\\.helm\\.Helm\\.(repo|registry|search|show|push|dependency)"));

    private HttpClients() {}

    /** @param owner the binary name of the called class */
    public static boolean areCreatedBy(String owner, String method) {
        return CREATION.matcher(owner + "." + method).matches();
    }
}
