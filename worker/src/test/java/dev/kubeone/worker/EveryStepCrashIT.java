package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.StepStatus;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.testing.Tier;
import dev.kubeone.worker.StepCrashes.Moment;
import dev.kubeone.worker.StepCrashes.Victim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The full crash matrix for an upgrade of three control plane nodes and three workers. The worker, or the Temporal
 * server with its database file, is killed (kill -9) just before, during, at the end of and just after every step.
 * There is one run per moment, in which every step is hit once. Parallel steps share a kill. One moment is drawn for
 * each victim, unless {@code -Dkubeone.crash=all} selects all of them or {@code KUBEONE_SEED} repeats a draw.
 *
 * <p>Each run must have the same result as an undisturbed run: all steps done, identical host state, and nothing to do
 * for a second upgrade. No job may run twice. {@link LostTime} measures the time that a crash costs after the restart.
 */
@Execution(CONCURRENT)
@Isolated("it measures time")
@Tag(Tier.RELEASE)
class EveryStepCrashIT {
    private static final double SPEED = 10;

    /** The delay between dispatching a step and its first host access, which simulates network latency. */
    private static final int FAR_MS = 300;

    /** The minimum job duration, so that the test can observe each job in progress on a busy machine. */
    private static final int SHORTEST_MS = 1500;

    private static final Map<Victim, List<Long>> LOST = new ConcurrentHashMap<>();
    private static String undisturbed;

    @BeforeAll
    static void lookAtAnUndisturbedRun(@TempDir Path folder) throws IOException {
        undisturbed = undisturbed(folder);
    }

    static Stream<Arguments> crashes() {
        var seed = Optional.ofNullable(System.getenv("KUBEONE_SEED"))
                .map(Long::parseLong)
                .orElseGet(() -> new Random().nextLong(1_000_000));
        System.out.println("KUBEONE_SEED=" + seed);
        var random = new SplittableRandom(seed);
        var all = "all".equals(System.getProperty("kubeone.crash"));
        return Stream.of(Victim.WORKER, Victim.SERVER).flatMap(victim -> {
            var moments = Stream.of(Moment.values())
                    .filter(moment -> victim == Victim.WORKER || moment != Moment.ENDED)
                    .toList();
            var drawn = all ? moments : List.of(moments.get(random.nextInt(moments.size())));
            return drawn.stream().map(moment -> Arguments.of(victim, moment));
        });
    }

    @AfterAll
    static void littleTimeWasLost() {
        LOST.forEach((victim, lost) -> LostTime.assertSmall("all kills of the " + victim, lost));
    }

    private static String undisturbed(Path folder) throws IOException {
        try (var site = new Site(folder, SPEED)) {
            install(site, folder);
            var run = site.startUpgrade(wanted());
            assertThat(site.result(run, 300).state()).isEqualTo(RunState.DONE);
            return EndState.of(world(folder));
        }
    }

    @ParameterizedTest
    @MethodSource("crashes")
    void theUpgradeHasTheSameResult(Victim victim, Moment moment, @TempDir Path folder) throws IOException {
        try (var site = new Site(folder, SPEED)) {
            install(site, folder);
            var run = site.startUpgrade(wanted());
            var crashes = new StepCrashes(site, run, victim);
            crashes.at(moment);

            var status = site.result(run, 60);
            var name = victim + " " + moment;
            assertThat(status.state()).as(name + ": " + status.failure()).isEqualTo(RunState.DONE);
            var steps = status.steps().stream().map(StepStatus::id).collect(Collectors.toCollection(TreeSet::new));
            if (moment == Moment.ENDED) {
                steps.removeIf(step -> !UpgradeSteps.isJob(step));
            }
            assertThat(crashes.hit()).as(name + ": steps whose turn it was").isEqualTo(steps);
            site.journals().assertEachJobRanOnce(UpgradeSteps.INSTALLED + UpgradeSteps.UPGRADED);
            assertThat(EndState.of(world(folder))).as(name).isEqualTo(undisturbed);
            var history = site.client().fetchHistory(run.getWorkflowId(), run.getRunId());
            var lost = new LostTime(history.getEvents(), site.logs(status)).of(crashes.crashes());
            var jobs = steps.stream().filter(UpgradeSteps::isJob).count();
            var inTime = crashes.inTime(moment, status);
            System.err.printf(
                    "%s: %d steps, %d kills, %d of %d jobs hit at that very moment%n",
                    name, steps.size(), crashes.crashes().size(), inTime, jobs);
            assertThat(inTime)
                    .as(name + ": jobs hit at that very moment, of " + jobs)
                    .isGreaterThanOrEqualTo(jobs * 9 / 10);
            LostTime.print(name, lost);
            site.keepHistory(run, ("upgrade-" + victim + "-killed-" + moment).toLowerCase(Locale.ROOT));
            assertThat(site.result(site.startUpgrade(wanted()), 60).state()).isEqualTo(RunState.NOTHING_TO_DO);
            LOST.computeIfAbsent(victim, none -> new CopyOnWriteArrayList<>()).addAll(lost);
        }
    }

    private static void install(Site site, Path folder) throws IOException {
        site.startWorker();
        var run = site.start(ExampleCluster.named("demo", "1.33.13", 3));
        assertThat(site.result(run, 180).state()).isEqualTo(RunState.DONE);
        var faults = Files.createDirectories(folder.resolve("state/simulated/faults"));
        for (var place : List.of("cluster", "cp-1", "cp-2", "cp-3", "w-1", "w-2", "w-3")) {
            Files.writeString(
                    faults.resolve(place + ".yaml"),
                    "reachedAfterMs: " + FAR_MS + "\natLeastMs: " + SHORTEST_MS + "\n");
        }
    }

    private static Path world(Path folder) {
        return folder.resolve("state/simulated");
    }

    private static KubeOneCluster wanted() {
        return ExampleCluster.named("demo", "1.34.4", 3);
    }
}
