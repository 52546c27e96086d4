package dev.kubeone.lab;

import dev.kubeone.lab.Program.Ended;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Hosts of one test class, with a prefix and addresses of their own; gone when closed. */
final class LabHosts implements AutoCloseable {
    static final String PREFIX = System.getenv().getOrDefault("LAB_PREFIX", "e2e-");
    private static final int FIRST = Integer.parseInt(System.getenv().getOrDefault("LAB_FIRST", "60"));

    /** The lock of the hosts that the constructor starts. */
    static final String USUAL = "the usual hosts";

    /** The lock of those that {@link #second} starts. */
    static final String SECOND = "the second hosts";

    /** Held as long as this process lives. */
    private static FileLock ours;

    private final String prefix;
    private final List<String> names;
    private final Map<String, String> settings;

    LabHosts(int controlPlanes, int workers) {
        this(controlPlanes, workers, "");
    }

    /** @param systems what they run, in turn, as LAB_SYSTEMS names them; "" for Debian 12 */
    LabHosts(int controlPlanes, int workers, String systems) {
        this(PREFIX, FIRST, systems, controlPlanes, workers);
    }

    private LabHosts(String prefix, int first, String systems, int controlPlanes, int workers) {
        this.prefix = prefix;
        names = Stream.concat(
                        IntStream.rangeClosed(1, controlPlanes).mapToObj(this::controlPlane),
                        IntStream.rangeClosed(1, workers).mapToObj(this::worker))
                .toList();
        settings = Map.of("LAB_PREFIX", prefix, "LAB_FIRST", Integer.toString(first), "LAB_SYSTEMS", systems);
        claimPrefix();
        lab("down"); // what an aborted run has left
        lab("up", Integer.toString(controlPlanes), Integer.toString(workers));
    }

    /** With other names and addresses than the usual ones. */
    static LabHosts second(int controlPlanes, int workers) {
        return new LabHosts(PREFIX + "b-", FIRST + 20, "", controlPlanes, workers);
    }

    /** Hosts of this prefix are removed at will, so they must not be those of another run. */
    private static synchronized void claimPrefix() {
        if (ours != null) {
            return;
        }
        var file = Path.of(System.getProperty("java.io.tmpdir"), "kubeone-lab-" + PREFIX + "lock");
        try {
            ours = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                    .tryLock();
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be locked", e);
        }
        if (ours == null) {
            throw new IllegalStateException("another test run uses hosts called " + PREFIX
                    + "…: wait for its end, or set LAB_PREFIX and LAB_FIRST to others");
        }
    }

    String controlPlane(int number) {
        return prefix + "cp-" + number;
    }

    String worker(int number) {
        return prefix + "w-" + number;
    }

    /** What tells a lab script that these hosts are meant. */
    Map<String, String> environment() {
        return settings;
    }

    /** A manifest for these hosts. */
    String manifest(String cluster) {
        return lab("manifest", cluster);
    }

    /** Runs a lab command that must succeed; what it printed. */
    String lab(String... arguments) {
        return tryLab(arguments).mustSucceed().output();
    }

    /** The same with more environment. */
    String lab(Map<String, String> more, String... arguments) {
        var environment = new HashMap<>(settings);
        environment.putAll(more);
        return run(environment, arguments).mustSucceed().output();
    }

    Ended tryLab(String... arguments) {
        return run(settings, arguments);
    }

    private static Ended run(Map<String, String> environment, String... arguments) {
        var command = new ArrayList<>(List.of(Checkout.LAB.toString()));
        command.addAll(Arrays.asList(arguments));
        return Program.run(environment, command.toArray(String[]::new));
    }

    /** Runs a shell line on a host as root; what it printed. */
    String onHost(String host, String line) {
        return tryOnHost(host, line).mustSucceed().output();
    }

    Ended tryOnHost(String host, String line) {
        return Program.run(Map.of(), "docker", "exec", host, "bash", "-c", line);
    }

    /** Whether a program of that name runs on the host. */
    boolean runs(String host, String program) {
        return tryOnHost(host, "pgrep -x " + program).code() == 0;
    }

    /** The same within five seconds. */
    boolean runsSoon(String host, String program) {
        return soon(host, "pgrep -x " + program);
    }

    /** Whether a shell line succeeds within five seconds. The host repeats it: docker exec takes much of a processor. */
    boolean soon(String host, String line) {
        return tryOnHost(host, "until " + line + "; do ((SECONDS < 5)) || exit; sleep 0.1; done")
                        .code()
                == 0;
    }

    /** When the load balancer took an API server out and back in, and why. */
    String balancerLog() {
        return Program.run(Map.of(), "docker", "logs", "--timestamps", prefix + "lb")
                .output();
    }

    JobJournal journal(String host) {
        return JobJournal.parse(onHost(host, "cat /var/lib/kubeone/journal"));
    }

    /** Writes the end of each host's journal there, or why it cannot be read. */
    void keepJournals(Path folder) {
        names.forEach(host -> LabCluster.write(
                folder.resolve(host + ".journal"),
                tryOnHost(host, "timeout 10 journalctl --no-pager -n 5000").output()));
    }

    @Override
    public void close() {
        lab("down");
    }
}
