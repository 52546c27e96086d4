package dev.kubeone.client.output;

/** The values of the {@code --output} flag. */
public enum OutputFormat {
    text,
    json,
    yaml
}
