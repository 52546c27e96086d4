package dev.kubeone.worker.traces;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import java.util.Map;
import java.util.Optional;

/** Configures OpenTelemetry from its standard environment variables. */
public final class Telemetry {
    /** Metrics have a separate endpoint, and logs are written to the console. */
    private static final Map<String, String> DEFAULTS = Map.of(
            "otel.service.name",
            "kubeone-worker",
            "otel.metrics.exporter",
            "none",
            "otel.logs.exporter",
            "none",
            "otel.exporter.otlp.protocol",
            "http/protobuf");

    private Telemetry() {}

    /**
     * Returns empty unless a trace exporter or endpoint is configured.
     *
     * @throws io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException if a variable has an invalid value
     */
    public static Optional<OpenTelemetry> from(Map<String, String> environment) {
        var wanted = environment.containsKey("OTEL_TRACES_EXPORTER")
                || environment.containsKey("OTEL_EXPORTER_OTLP_ENDPOINT")
                || environment.containsKey("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT");
        return wanted
                ? Optional.of(AutoConfiguredOpenTelemetrySdk.builder()
                        .addPropertiesSupplier(() -> DEFAULTS)
                        .build()
                        .getOpenTelemetrySdk())
                : Optional.empty();
    }
}
