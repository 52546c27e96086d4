package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Samples the processor time that lab hosts use, from their control groups. */
final class HostCpu implements AutoCloseable {
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final NavigableMap<Instant, Duration> samples = new ConcurrentSkipListMap<>();
    private final List<Path> groups;
    private final ScheduledFuture<?> sampling;

    HostCpu(List<String> hosts) {
        groups = hosts.stream()
                .map(host -> Program.run(Map.of(), "docker", "inspect", "--format", "{{.State.Pid}}", host))
                .map(ended -> Path.of("/proc", ended.mustSucceed().output().strip(), "root/sys/fs/cgroup"))
                .toList();
        sample();
        sampling = clock.scheduleAtFixedRate(this::sample, 0, 250, TimeUnit.MILLISECONDS);
    }

    /** Returns how long the hosts' work in this interval takes if it has all of this machine's processors. */
    Duration floor(Instant from, Instant to) {
        assertThat(sampling.isDone())
                .as("the sampling of processor time failed")
                .isFalse();
        var used =
                samples.floorEntry(to).getValue().minus(samples.floorEntry(from).getValue());
        return used.dividedBy(Runtime.getRuntime().availableProcessors());
    }

    private void sample() {
        samples.put(Instant.now(), groups.stream().map(HostCpu::used).reduce(Duration.ZERO, Duration::plus));
    }

    private static Duration used(Path group) {
        try {
            var version1 = group.resolve("cpuacct/cpuacct.usage");
            if (Files.exists(version1)) {
                return Duration.ofNanos(
                        Long.parseLong(Files.readString(version1).strip()));
            }
            var micros = Files.readAllLines(group.resolve("cpu.stat")).get(0).replace("usage_usec ", "");
            return Duration.ofNanos(Long.parseLong(micros) * 1000);
        } catch (IOException e) {
            throw new UncheckedIOException("could not read the processor time in " + group, e);
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
