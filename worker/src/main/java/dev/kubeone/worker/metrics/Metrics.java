package dev.kubeone.worker.metrics;

import com.uber.m3.tally.RootScopeBuilder;
import com.uber.m3.tally.Scope;
import com.uber.m3.tally.ScopeCloseException;
import com.uber.m3.util.Duration;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.temporal.common.reporter.MicrometerClientStatsReporter;
import java.util.function.ToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The registry of worker, Temporal SDK and JVM metrics. */
public final class Metrics implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Metrics.class);
    private static final double REPORT_SECONDS = 5;

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final Scope temporal = new RootScopeBuilder()
            .reporter(new MicrometerClientStatsReporter(registry))
            .reportEvery(Duration.ofSeconds(REPORT_SECONDS));

    public Metrics() {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        collections.bindTo(registry);
    }

    /** Returns the scope that the Temporal SDK reports to. */
    public Scope temporal() {
        return temporal;
    }

    /** Registers the gauge of open SSH connections. */
    public <T> void sshConnections(T hosts, ToDoubleFunction<T> count) {
        registry.gauge("kubeone.ssh.connections", hosts, count);
    }

    PrometheusMeterRegistry registry() {
        return registry;
    }

    /** Returns all metrics in the Prometheus text format. */
    String text() {
        return registry.scrape();
    }

    @Override
    public void close() {
        try {
            temporal.close();
        } catch (ScopeCloseException cause) {
            LOG.debug("could not flush the Temporal SDK metrics", cause);
        }
        collections.close();
        registry.close();
    }
}
