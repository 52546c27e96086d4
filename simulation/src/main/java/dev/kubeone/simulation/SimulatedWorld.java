package dev.kubeone.simulation;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.steps.kubernetes.ClusterApis;
import dev.kubeone.steps.step.StepClock;
import dev.kubeone.steps.step.StepTime;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;

/**
 * Simulated hosts and clusters. Their state is stored in one directory, so it outlives the process and can be shared by
 * several processes.
 *
 * <p>A job's effect follows from its start time and duration, so it progresses without an observer.
 */
public final class SimulatedWorld {
    /** Without external changes, polling can be infrequent. */
    private static final Duration LONGEST_LOOK = Duration.ofSeconds(30);

    private final StateDirectory directory;
    private final SimulatedClock clock;
    private final JobTimes usual;

    /**
     * @param directory the state directory, created if necessary
     * @param speed how many times faster than real hosts the simulation runs
     */
    public SimulatedWorld(Path directory, double speed) {
        this(directory, new SimulatedClock(Clock.systemUTC(), speed));
    }

    /**
     * Creates a simulation that follows an external clock at the speed of real hosts.
     *
     * @param usual measured job durations
     */
    public SimulatedWorld(Path directory, StepTime time, JobTimes usual) {
        this(
                directory,
                new SimulatedClock(
                        new StepClock(time), 1, LONGEST_LOOK.toMillis(), left -> time.pause(Duration.ofMillis(left))),
                usual);
    }

    SimulatedWorld(Path directory, SimulatedClock clock) {
        this(directory, clock, JobTimes.OF_MODELS);
    }

    private SimulatedWorld(Path directory, SimulatedClock clock, JobTimes usual) {
        this.directory = new StateDirectory(directory);
        this.clock = clock;
        this.usual = usual;
    }

    /** Sessions with simulated hosts. Every address is a host. */
    public Hosts hosts() {
        return new SimulatedHosts(this);
    }

    /** Connections to the APIs of simulated clusters. */
    public ClusterApis apis() {
        return new SimulatedApis(this);
    }

    /** Changes the simulated state directly, without running steps. */
    public WorldChanges changes() {
        return new WorldChanges(this);
    }

    StateDirectory directory() {
        return directory;
    }

    SimulatedClock clock() {
        return clock;
    }

    SimulatedHost host(String key) {
        return new SimulatedHost(directory, key, clock);
    }

    SimulatedHost host(HostAddress address) {
        return host(SimulatedHost.key(address.name(), address.host()));
    }

    /** The cluster-wide faults. */
    Faults clusterFaults() {
        return Faults.read(directory.faults("cluster"));
    }

    ClusterModel cluster(String name) {
        return new ClusterModel(this, name);
    }

    /** The duration of a job on a simulated host. */
    double durationMs(String job, JobModel model, SimulatedHost host) {
        var known = usual.of(job, host.identity().name());
        return known.isEmpty()
                ? model.durationMs(job, host)
                : Math.max(1, known.getAsLong()) * host.faults().slow();
    }

    /** Opens sessions with simulated hosts. */
    record SimulatedHosts(SimulatedWorld world) implements Hosts {
        @Override
        public HostSession session(HostAddress address) {
            return new SimulatedSession(world, address);
        }

        @Override
        public void close() {
            // No resources stay open between calls.
        }
    }
}
