package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.Program.Ended;
import dev.kubeone.model.failure.FailureKind;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of three control planes, and the actions of the {@link LifecycleEvent}s on it. */
final class Lifecycle implements AutoCloseable {
    static final String OLD = "1.33.4";
    static final String NEW = "1.34.3";

    /** The lines of {@link #OPTIONAL} that an event turns on or off. */
    static final List<String> SETTINGS = List.of(
            "apiServer: {flags: {event-ttl: 2h}}", "etcd: {quotaBackendBytes: 3221225472}", "coreDNS: {replicas: 3}");

    private static final String OPTIONAL = """
            controlPlaneComponents:
              scheduler: {}
              %s
              %s
            features:
              encryptionProviders: {enable: true}
              %s
            """;

    private final LabCluster lab;
    private final LabHosts hosts;
    private final ChangingCluster cluster;
    private final HostFaults faults;
    private final Invariants invariants;
    private final Set<String> settings = new HashSet<>();
    private String spareAddress;
    private int newestHost = 3;
    private boolean virtualIp;
    private int killEvery;
    private int patches;

    Lifecycle(LabCluster lab) {
        this.lab = lab;
        hosts = lab.hosts();
        cluster = new ChangingCluster(lab, "life", hosts.manifest("life"), optional());
        faults = new HostFaults(hosts);
        invariants = new Invariants(lab, cluster);
        spareAddress = cluster.address(4);
    }

    /** Ends with a backup, so that a restore can be the first event. */
    void install(String version) {
        hosts.addDistributionSource();
        cluster.balance(4);
        cluster.controlPlanes.addAll(hosts.names());
        cluster.version(version);
        run("apply", "-y");
        invariants.begin();
        run("backup", "create");
    }

    void perform(LifecycleSequence.Step step) {
        killEvery = step.killEvery();
        step.event().action().accept(this, step.variant());
    }

    void assertInvariants(String after) throws IOException, InterruptedException {
        invariants.assertHold(after);
    }

    /** Runs a command that must succeed, at the latest after the advice of its refusals. */
    void run(String... command) {
        Advice.follow(List.of(command), this::runOnce);
    }

    private Ended runOnce(List<String> command) {
        var arguments = Stream.concat(
                        command.stream(), Stream.of("-m", cluster.manifest().toString()))
                .toList();
        var steps = IntStream.iterate(0, n -> n + 1).iterator();
        var ended = new StepStarts(lab).killingAt(any -> killEvery > 0 && steps.nextInt() % killEvery == 0, arguments);
        System.out.printf(
                "  %s: exit code %d after %d s%n",
                String.join(" ", command), ended.code(), ended.took().toSeconds());
        if (ended.code() == 0) {
            invariants.reconnect();
        }
        return ended;
    }

    void upgrade() {
        cluster.version(NEW);
        run("apply", "-y");
        assertThat(cluster.kubectl("get nodes --no-headers").lines()).allMatch(node -> node.endsWith(NEW));
    }

    void toggleSetting(int number) {
        if (!settings.remove(SETTINGS.get(number - 1))) {
            settings.add(SETTINGS.get(number - 1));
        }
        cluster.settings(optional());
        run("apply", "-y");
    }

    private String optional() {
        return OPTIONAL.formatted(SETTINGS.stream()
                .map(line -> settings.contains(line) ? line : "")
                .toArray());
    }

    void toggleEndpoint() {
        virtualIp = !virtualIp;
        cluster.endpoint(virtualIp ? "virtualIP: " + cluster.address(9) : "host: " + cluster.address(0));
        run("apply", "-y");
    }

    void addWorker() {
        hosts.lab("host", "up", hosts.worker(1), cluster.address(5));
        cluster.workers.add(hosts.worker(1));
        run("apply", "-y");
    }

    void removeWorker() {
        cluster.workers.clear();
        run("apply", "-y", "--remove-hosts");
    }

    /** Adds a new host and removes a healthy one in the same run. */
    void replaceControlPlane(int number) {
        var added = hosts.controlPlane(++newestHost);
        hosts.lab("host", "up", added, spareAddress);
        hosts.addDistributionSource(added);
        var removed = cluster.controlPlanes.set(number - 1, added);
        run("apply", "-y", "--remove-hosts");
        spareAddress = cluster.addressOf(removed);
        hosts.lab("host", "down", removed);
    }

    /** @param number counts from the oldest backup or snapshot, and wraps around */
    void restore(int number) {
        var newestFirst = invariants.backups();
        var backup = newestFirst.get(Math.floorMod(-number, newestFirst.size()));
        invariants.announceRestoreOf(backup);
        run("restore", backup.path("name").asText(), "-y");
    }

    void loseDisk(int number) {
        faults.loseEtcdDisk(controlPlane(number));
        faults.assertEtcdNeverServes(controlPlane(number));
        run("apply", "-y");
    }

    void reinstall(int number) {
        cluster.reinstall(controlPlane(number));
        hosts.addDistributionSource(controlPlane(number));
        run("apply", "-y");
    }

    void reboot(int number) {
        hosts.lab("reboot", controlPlane(number));
        faults.awaitRecovery(controlPlane(number));
    }

    void patch() {
        patches++;
        nodes().forEach(host ->
                UpdateSource.on(hosts, host).installed("libexample").offer("libexample", 1 + patches));
        assertAllBoot(() -> run("patch", "-y"));
        assertThat(nodes().map(host -> UpdateSource.on(hosts, host).version("libexample")))
                .containsOnly(String.valueOf(1 + patches));
    }

    void rebootAll() {
        assertAllBoot(() -> run("reboot", "-y"));
    }

    private void assertAllBoot(Runnable operation) {
        var before = bootIds();
        operation.run();
        assertThat(bootIds()).doesNotContainAnyElementsOf(before);
    }

    private List<String> bootIds() {
        return nodes().map(host -> hosts.onHost(host, "cat /proc/sys/kernel/random/boot_id"))
                .toList();
    }

    private Stream<String> nodes() {
        return Stream.concat(cluster.controlPlanes.stream(), cluster.workers.stream());
    }

    void cutPower(int number) {
        faults.cutPower(controlPlane(number));
        hosts.lab("start", controlPlane(number));
        faults.awaitRecovery(controlPlane(number));
    }

    /** Lasts long enough for etcd and the controllers to elect other leaders. */
    void partition(int number) {
        hosts.lab("net", "cut", controlPlane(number), "20");
        faults.awaitRecovery(controlPlane(number));
    }

    /** A renewal does not need the worker, and an apply completes it afterwards. */
    void loseWorker() {
        faults.cutPower(hosts.worker(1));
        var renewed = runOnce(List.of("certificates", "renew", "-y"));
        assertThat(renewed.code()).as(renewed.output()).isEqualTo(FailureKind.DONE_IN_PART.exitCode());
        assertThat(renewed.output()).contains("quarantined: " + hosts.worker(1));
        hosts.lab("start", hosts.worker(1));
        faults.awaitRecovery(controlPlane(1));
        run("apply", "-y");
    }

    private String controlPlane(int number) {
        return cluster.controlPlanes.get(number - 1);
    }

    @Override
    public void close() {
        invariants.close();
    }
}
