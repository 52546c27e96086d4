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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The hosts of one test class, with a dedicated name prefix and address range. Closing removes them. */
public final class LabHosts implements AutoCloseable {
    static final String PREFIX = System.getenv().getOrDefault("LAB_PREFIX", "e2e-");
    private static final int FIRST = Integer.parseInt(System.getenv().getOrDefault("LAB_FIRST", "60"));

    /** The resource lock for hosts with fewer than three control planes, and for tests with a similar load. */
    static final String USUAL = "the usual hosts";

    /** The locks of two more lanes, for the longest tests on simulated hosts. Three lanes keep two cores busy. */
    static final String SECOND_LANE = "the second lane";

    static final String THIRD_LANE = "the third lane";

    /** Held until this process exits. */
    private static FileLock ours;

    private final String prefix;
    private final int controlPlanes;
    private final List<String> names;
    private final Map<String, String> settings;

    LabHosts(int controlPlanes, int workers) {
        this(
                controlPlanes < 3 ? PREFIX : PREFIX + "ha-",
                controlPlanes < 3 ? FIRST : FIRST + 10,
                "",
                controlPlanes,
                workers);
        start();
    }

    private LabHosts(String prefix, int first, String systems, int controlPlanes, int workers) {
        this.prefix = prefix;
        this.controlPlanes = controlPlanes;
        names = Stream.concat(
                        IntStream.rangeClosed(1, controlPlanes).mapToObj(this::controlPlane),
                        IntStream.rangeClosed(1, workers).mapToObj(this::worker))
                .toList();
        settings = new HashMap<>(
                Map.of("LAB_PREFIX", prefix, "LAB_FIRST", Integer.toString(first), "LAB_SYSTEMS", systems));
        claimPrefix();
    }

    /** Starts a second set of hosts with different names and addresses. */
    static LabHosts second(int controlPlanes, int workers) {
        return new LabHosts(PREFIX + "b-", FIRST + 20, "", controlPlanes, workers).start();
    }

    /** Starts hosts with the operating systems in turn, in LAB_SYSTEMS format. */
    public static LabHosts with(String systems, int controlPlanes, int workers) {
        return new LabHosts(PREFIX, FIRST, systems, controlPlanes, workers).start();
    }

    /** Returns the hosts of a chain without starting them. All chains have the same names, so each replaces the previous one. */
    public static LabHosts ofChain(String systems, int controlPlanes, int workers) {
        return new LabHosts(PREFIX + "ha-", FIRST + 10, systems, controlPlanes, workers);
    }

    /** Gives these hosts, and those that are added later, the addresses of {@link #ipv6Of}. */
    public LabHosts withIpv6() {
        settings.put("LAB_IPV6", "1");
        return this;
    }

    boolean hasIpv6() {
        return settings.containsKey("LAB_IPV6");
    }

    static String ipv6Of(String ipv4) {
        return "fd00:1ab::" + ipv4.substring(ipv4.lastIndexOf('.') + 1);
    }

    /** Replaces any hosts that an earlier run has left. */
    public LabHosts start() {
        lab("down");
        lab("up", Integer.toString(controlPlanes), Integer.toString(names.size() - controlPlanes));
        return this;
    }

    /** Locks the prefix. Hosts with this prefix are removed without confirmation, so no other run may use it. */
    private static synchronized void claimPrefix() {
        if (ours != null) {
            return;
        }
        var file = Path.of(System.getProperty("java.io.tmpdir"), "kubeone-lab-" + PREFIX + "lock");
        try {
            ours = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                    .tryLock();
        } catch (IOException e) {
            throw new UncheckedIOException("could not lock " + file, e);
        }
        if (ours == null) {
            throw new IllegalStateException("another test run is using hosts named " + PREFIX
                    + "*. Wait for it to finish, or set LAB_PREFIX and LAB_FIRST to different values.");
        }
    }

    public String controlPlane(int number) {
        return prefix + "cp-" + number;
    }

    public String worker(int number) {
        return prefix + "w-" + number;
    }

    public List<String> names() {
        return names;
    }

    /** Returns the environment variables that select these hosts in a lab script. */
    Map<String, String> environment() {
        return settings;
    }

    public String manifest(String cluster) {
        return lab("manifest", cluster);
    }

    /** Runs a lab command that must succeed and returns its output. */
    public String lab(String... arguments) {
        return tryLab(arguments).mustSucceed().output();
    }

    /** Runs a lab command that must succeed with additional environment variables. */
    public String lab(Map<String, String> more, String... arguments) {
        var environment = new HashMap<>(settings);
        environment.putAll(more);
        return run(environment, arguments).mustSucceed().output();
    }

    public Ended tryLab(String... arguments) {
        return run(settings, arguments);
    }

    private static Ended run(Map<String, String> environment, String... arguments) {
        var command = new ArrayList<>(List.of(Checkout.LAB.toString()));
        command.addAll(Arrays.asList(arguments));
        return Program.run(environment, command.toArray(String[]::new));
    }

    /** Gives all hosts a package source for keepalived and haproxy. Lab hosts have no source of their distribution. */
    public void addDistributionSource() {
        names.forEach(this::addDistributionSource);
    }

    public void addDistributionSource(String host) {
        addSource(host, "distribution");
    }

    /** @param repository one of the mirror's own, such as "distribution" */
    void addSource(String host, String repository) {
        onHost(host, """
                set -e
                curl -fsS https://pkgs.k8s.io/%1$s/Release.key -o /etc/apt/trusted.gpg.d/%1$s.asc
                echo 'deb https://pkgs.k8s.io/%1$s/ /' >/etc/apt/sources.list.d/%1$s.list
                """.formatted(repository));
    }

    /** Runs a shell command on a host as root and returns its output. */
    public String onHost(String host, String line) {
        return tryOnHost(host, line).mustSucceed().output();
    }

    public Ended tryOnHost(String host, String line) {
        return Program.run(Map.of(), "docker", "exec", host, "bash", "-c", line);
    }

    /** Returns whether a process with the given name is running on the host. */
    public boolean runs(String host, String program) {
        return tryOnHost(host, "pgrep -x " + program).code() == 0;
    }

    /** Returns whether a process with the given name runs within five seconds. */
    boolean runsSoon(String host, String program) {
        return soon(host, "pgrep -x " + program);
    }

    /**
     * Returns whether a shell command succeeds within five seconds. The loop runs on the host because docker exec is
     * CPU-intensive.
     */
    public boolean soon(String host, String line) {
        return tryOnHost(host, "until " + line + "; do ((SECONDS < 5)) || exit; sleep 0.1; done")
                        .code()
                == 0;
    }

    /** Returns the load balancer's log, which shows when and why API servers were marked down or up. */
    public String balancerLog() {
        return Program.run(Map.of(), "docker", "logs", "--timestamps", prefix + "lb")
                .output();
    }

    /** Returns what the etcd members have logged about leaders, including on hosts that were added later. A stopped host adds nothing. */
    String etcdLeaderLogs() {
        return lab("list")
                .lines()
                .map(line -> line.split(" ")[0])
                .filter(host -> host.startsWith(prefix + "cp-"))
                .map(host -> tryOnHost(host, "grep -h leader /var/log/pods/kube-system_etcd-*/etcd/*.log")
                        .output())
                .collect(Collectors.joining("\n"));
    }

    public JobJournal journal(String host) {
        return JobJournal.parse(onHost(host, "cat /var/lib/kubeone/journal"));
    }

    /** Saves the tail of each host's journal and of its etcd and API server logs, or the error from reading them. */
    void keepJournals(Path folder) {
        names.forEach(host -> LabCluster.write(
                folder.resolve(host + ".journal"),
                tryOnHost(
                                host,
                                "timeout 10 journalctl --no-pager -n 5000; shopt -s nullglob; tail -v -n 2000 /dev/null /var/log/pods/kube-system_{etcd,kube-apiserver}-*/*/*.log")
                        .output()));
    }

    @Override
    public void close() {
        if (!"1".equals(System.getenv("LAB_KEEP"))) {
            lab("down");
        }
    }
}
