package dev.kubeone.model.manifest;

/** The kubelet's container log rotation settings. */
public record LoggingConfig(String containerLogMaxSize, Integer containerLogMaxFiles) {
    public static final LoggingConfig DEFAULTS = new LoggingConfig("100Mi", 5);
}
