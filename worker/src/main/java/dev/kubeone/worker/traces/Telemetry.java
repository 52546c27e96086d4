package dev.kubeone.worker.traces;

import dev.kubeone.transfer.http.Http;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.common.export.ProxyOptions;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.IOException;
import java.net.URI;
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
     * @throws IllegalArgumentException if a variable has an invalid value
     */
    public static Optional<OpenTelemetry> from(Map<String, String> environment) {
        var wanted = environment.containsKey("OTEL_TRACES_EXPORTER")
                || environment.containsKey("OTEL_EXPORTER_OTLP_ENDPOINT")
                || environment.containsKey("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT");
        var http = Http.of(environment);
        if (!wanted) {
            return Optional.empty();
        }
        try {
            return Optional.of(AutoConfiguredOpenTelemetrySdk.builder()
                    .addPropertiesSupplier(() -> DEFAULTS)
                    .addSpanExporterCustomizer((exporter, config) ->
                            exporter instanceof OtlpHttpSpanExporter otlp ? withSettings(otlp, config, http) : exporter)
                    .build()
                    .getOpenTelemetrySdk());
        } catch (ConfigurationException e) {
            throw new IllegalArgumentException("cannot export traces: " + e.getMessage(), e);
        }
    }

    /** Adds the shared proxy and CAs. OpenTelemetry's own certificate settings take precedence. */
    private static SpanExporter withSettings(OtlpHttpSpanExporter exporter, ConfigProperties config, Http http) {
        try (exporter) {
            var builder = exporter.toBuilder().setProxy(ProxyOptions.create(http.proxies()));
            http.proxyAuthorization(URI.create(setting(config, "endpoint").orElse("http://localhost")))
                    .ifPresent(value -> builder.addHeader("Proxy-Authorization", value));
            if (setting(config, "certificate")
                    .or(() -> setting(config, "client.certificate"))
                    .isEmpty()) {
                builder.setSslContext(http.tls().context(), http.tls().trust());
            }
            return builder.build();
        } catch (IOException e) {
            throw new ConfigurationException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Optional<String> setting(ConfigProperties config, String name) {
        return Optional.ofNullable(config.getString("otel.exporter.otlp.traces." + name))
                .or(() -> Optional.ofNullable(config.getString("otel.exporter.otlp." + name)));
    }
}
