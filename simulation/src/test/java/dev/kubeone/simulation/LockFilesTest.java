package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.record.RecordPlan;
import dev.kubeone.model.record.RunLock;
import dev.kubeone.model.tracking.LockClaim;
import dev.kubeone.steps.record.LockFiles;
import dev.kubeone.steps.record.MarkFiles;
import dev.kubeone.steps.record.Marks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The protocol of the lock on three simulated control planes. */
class LockFilesTest {
    private static final List<HostConfig> HOSTS =
            ManifestReader.of("""
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: prod
            versions: {kubernetes: 1.35.4}
            cloudProvider: {none: {}}
            controlPlane:
              hosts:
                - {publicAddress: 192.0.2.1, hostname: cp-1, sshPrivateKeyFile: id}
                - {publicAddress: 192.0.2.2, hostname: cp-2, sshPrivateKeyFile: id}
                - {publicAddress: 192.0.2.3, hostname: cp-3, sshPrivateKeyFile: id}
            """).read().manifest().controlPlane().hosts();

    @TempDir
    private Path directory;

    private MarkFiles marks;
    private LockFiles locks;

    @BeforeEach
    void start() {
        marks = MarkFiles.on(new SimulatedWorld(directory, 1000).hosts(), "prod");
        locks = new LockFiles(marks);
    }

    @RepeatedTest(10)
    void exactlyOneOfTwoRunsWinsARace() {
        var other = CompletableFuture.supplyAsync(
                () -> take("a", 1, List.of(HOSTS.get(2), HOSTS.get(1), HOSTS.get(0)), null, RunKind.APPLY));
        var own = take("b", 1, HOSTS, null, RunKind.APPLY);

        assertThat(List.of(other.join().size(), own.size())).containsExactlyInAnyOrder(0, 3);
        assertThat(holders()).containsOnly(own.isEmpty() ? "a" : "b");
    }

    @Test
    void aRunThatMeetsAnotherOnALaterHostLeavesNothing() {
        take("a", 1, HOSTS.subList(2, 3), null, RunKind.APPLY);

        assertThat(take("b", 2, HOSTS, null, RunKind.APPLY)).isEmpty();
        assertThat(holders()).containsExactly("", "", "a");
    }

    @Test
    void aRetryKeepsItsLock() {
        take("a", 1, HOSTS, null, RunKind.APPLY);

        assertThat(take("a", 1, HOSTS, null, RunKind.APPLY)).isEqualTo(HOSTS);
    }

    @Test
    void oneControlPlaneIsEnough() throws IOException {
        var fault = Files.createDirectories(directory.resolve("faults")).resolve("cp-1.yaml");
        Files.writeString(fault, "unreachableUntil: 99999999999999");
        assertThat(take("a", 1, HOSTS.subList(0, 2), null, RunKind.RESTORE)).containsExactly(HOSTS.get(1));

        var renewal = renew("a", 1, RunLock.State.WORKING);

        assertThat(renewal.held()).isTrue();
        assertThat(renewal.responded()).isEqualTo(HOSTS.subList(1, 3));
    }

    @Test
    void aLockIsTakenOverOnlyIfItIsStillSilent() throws IOException {
        take("a", 1, HOSTS, null, RunKind.APPLY);
        silence();
        var seen = lock("a", 1);
        renew("a", 1, RunLock.State.WORKING);
        assertThat(take("b", 2, HOSTS, seen, RunKind.APPLY)).isEmpty();

        silence();
        assertThat(take("b", 2, HOSTS, seen, RunKind.APPLY)).isEqualTo(HOSTS);
        assertThat(renew("a", 1, RunLock.State.WORKING).displacedBy()).contains(lock("b", 2));
        assertThat(holders()).containsOnly("b");
    }

    @Test
    void onlyARescueDisplacesARunThatWaits() {
        take("a", 1, HOSTS, null, RunKind.APPLY);
        assertThat(take("b", 2, HOSTS, lock("a", 1), RunKind.RESTORE)).isEmpty();

        renew("a", 1, RunLock.State.WAITING);
        assertThat(take("b", 2, HOSTS, lock("a", 1), RunKind.APPLY)).isEmpty();
        assertThat(take("b", 2, HOSTS, lock("a", 1), RunKind.RECOVER)).isEqualTo(HOSTS);
    }

    @Test
    void aReleaseLeavesNothingOnHostsWithoutAClusterAndSparesAnotherRunsLock() {
        take("a", 1, HOSTS, null, RunKind.APPLY);

        locks.release(HOSTS, "b", 0);
        assertThat(holders()).containsOnly("a");
        locks.release(HOSTS, "a", 0);
        assertThat(holders()).containsOnly("");
        assertThat(renew("a", 1, RunLock.State.WORKING).held()).isFalse();
    }

    /** @param seen the lock that the run's plan takes over, or null */
    private List<HostConfig> take(String run, long epoch, List<HostConfig> hosts, RunLock seen, RunKind kind) {
        var plan = new RecordPlan(
                "", "", RecordPlan.Origin.EXISTING, seen, seen != null, List.of(), List.of(), false, false, List.of());
        return locks.take(hosts, lock(run, epoch), plan, kind);
    }

    private LockFiles.Renewal renew(String run, long epoch, RunLock.State state) {
        return locks.renew(
                new LockClaim("prod", RunKind.APPLY, run, epoch, HOSTS),
                lock -> lock.renewed(state, "", lock.renewedAtMs() + 1));
    }

    private static RunLock lock(String run, long epoch) {
        return new RunLock(
                epoch, new RunLock.Holder(run, run, "apply", "ana", "laptop", 0), RunLock.State.WORKING, "", 0);
    }

    private List<String> holders() {
        return marks.read(HOSTS).stream()
                .map(host -> host.marks()
                        .flatMap(Marks::lock)
                        .map(lock -> lock.holder().run())
                        .orElse(""))
                .toList();
    }

    private void silence() throws IOException {
        try (var files = Files.walk(directory)) {
            for (var file : files.filter(path -> path.endsWith(Marks.LOCK)).toList()) {
                Files.setLastModifiedTime(
                        file, FileTime.from(Instant.now().minus(RunLock.SILENCE).minusSeconds(1)));
            }
        }
    }
}
