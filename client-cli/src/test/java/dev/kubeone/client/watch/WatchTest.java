package dev.kubeone.client.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.run.RunSnapshot;
import dev.kubeone.client.run.RunSource;
import dev.kubeone.client.run.ServerState;
import dev.kubeone.client.run.Watch;
import dev.kubeone.client.run.WatchView;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WatchTest {
    private final Deque<RunSnapshot> looks = new ArrayDeque<>();
    private final List<String> shown = new ArrayList<>();
    private final List<Duration> rests = new ArrayList<>();
    private final List<Long> pollsMs = new ArrayList<>();
    private long nowMs = Samples.ZERO;
    private long closesAtMs = Long.MAX_VALUE;

    @Test
    void endsWhenTheRunIsOver() {
        looks(answered(Samples.running()), answered(Samples.done()));

        assertThat(watch().until(status -> false).answer().state()).isEqualTo(RunState.DONE);
        assertThat(shown).containsExactly("RUNNING", "DONE");
    }

    @Test
    void keepsWaitingWithoutAResponseAndShowsSinceWhen() {
        looks(answered(Samples.running()), silent(), silent(), answered(Samples.done()));

        watch().until(status -> false);

        assertThat(shown).containsExactly("RUNNING", "silent 0", "silent 375", "DONE");
    }

    @Test
    void backsOffWhileIdleAndPollsQuicklyOnProgress() {
        var running = answered(Samples.running());
        looks(
                running,
                running,
                running,
                running,
                running,
                running,
                answered(Samples.parked()),
                answered(Samples.done()));

        watch().until(status -> false);

        assertThat(rests.get(0)).isEqualTo(Duration.ofMillis(250));
        assertThat(rests.get(5)).isEqualTo(Duration.ofSeconds(1));
        assertThat(rests.get(6)).isEqualTo(Duration.ofMillis(250));
    }

    @Test
    void pollsABusyRunOnceASecond() {
        for (var n = 0; n < 6; n++) {
            looks(answered(Samples.running().toBuilder().waitingFor("step " + n).build()));
        }
        looks(answered(Samples.done()));

        watch().until(status -> false);

        assertThat(rests.get(5)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void exitsWhenTheServerReportsATerminatedRun() {
        var server = new RunDescription("prod", "cluster/prod", "r", ServerState.TERMINATED, "", "", 1, 2, "");
        looks(new RunSnapshot(null, "the run was terminated from outside", server));

        assertThat(watch().until(status -> false).endedWithoutStatus()).isTrue();
        assertThat(shown).as("nobody is waited for").isEmpty();
    }

    @Test
    void pollsAParkedRunEveryHalfMinuteButKeepsTheDisplayCurrentAndNoticesItsEnd() {
        var day = Duration.ofDays(1);

        watchFor(Samples.parked(), day);

        assertThat(pollsMs).hasSizeBetween(2880, 2950);
        assertThat(pollsMs.stream().filter(atMs -> atMs < 15_000)).hasSizeGreaterThan(14);
        assertThat(pollsMs.get(pollsMs.size() - 1)).isLessThan(day.toMillis() + 1000);
        assertThat(shown).hasSizeGreaterThan((int) day.toSeconds());
    }

    @Test
    void pollsARunningStepEverySecondHoweverLongItTakes() {
        watchFor(Samples.running(), Duration.ofHours(1));

        assertThat(pollsMs).hasSizeGreaterThan(3600);
    }

    @Test
    void pollsRarelyUntilAMaintenanceWindowOpens() {
        var opensMs = Duration.ofHours(1).toMillis();
        var waiting = Samples.running().toBuilder()
                .steps(List.of())
                .waitingUntilMs(Samples.ZERO + opensMs)
                .build();

        watchFor(waiting, Duration.ofHours(2));

        assertThat(pollsMs.stream().filter(atMs -> atMs < opensMs)).hasSizeLessThan(200);
        assertThat(pollsMs).anyMatch(atMs -> atMs >= opensMs && atMs < opensMs + 1000);
    }

    @Test
    void pollsQuicklyAgainAfterTheCallerHasActed() {
        looks.addAll(Collections.nCopies(202, answered(Samples.parked())));
        looks(answered(Samples.done()));
        var watch = watch();
        watch.until(status -> pollsMs.size() == 200);

        watch.until(status -> false);

        assertThat(pollsMs.get(202) - pollsMs.get(199)).isEqualTo(2000);
    }

    private void watchFor(RunStatus unchanged, Duration time) {
        looks.addAll(Collections.nCopies((int) time.toSeconds() * 2, answered(unchanged)));
        closesAtMs = nowMs + time.toMillis();
        watch().until(status -> false);
    }

    private void looks(RunSnapshot... all) {
        looks.addAll(List.of(all));
    }

    private static RunSnapshot answered(RunStatus status) {
        return new RunSnapshot(status, "", null);
    }

    private static RunSnapshot silent() {
        return new RunSnapshot(null, "no worker is responding", null);
    }

    private Watch watch() {
        var source = new RunSource() {
            @Override
            public RunSnapshot snapshot() {
                pollsMs.add(nowMs - Samples.ZERO);
                return closed() ? answered(Samples.done()) : looks.remove();
            }

            @Override
            public boolean closed() {
                return nowMs >= closesAtMs;
            }

            @Override
            public void rest(Duration longest) {
                rests.add(longest);
                nowMs += longest.toMillis();
            }

            @Override
            public Optional<Plan> plan() {
                return Optional.empty();
            }
        };
        var view = new WatchView() {
            @Override
            public void show(RunStatus status, long now) {
                shown.add(status.state().name());
            }

            @Override
            public void silent(String why, long sinceMs, long now) {
                shown.add("silent " + (now - sinceMs));
            }

            @Override
            public void end() {}
        };
        return new Watch(source, view, new TestClock(), () -> {});
    }

    private final class TestClock extends Clock {
        @Override
        public ZoneOffset getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(java.time.ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(nowMs);
        }
    }
}
