package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.QUANTITY;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.fields.Field;

/**
 * The kubelet's container log rotation settings.
 *
 * @param containerLogMaxSize Size at which a container's log is rotated.
 * @param containerLogMaxFiles Maximum number of log files per container.
 */
@Block("logging")
public record LoggingConfig(
        @Field(is = QUANTITY, or = "100Mi") String containerLogMaxSize,
        @Field(or = "5") Integer containerLogMaxFiles) {
    public static final LoggingConfig DEFAULTS = Defaults.of(LoggingConfig.class);
}
