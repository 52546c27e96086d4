package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.MemberStatus;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.health.Health;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.PlannedStepBuilder;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.etcd.space.EtcdMaintainer;
import dev.kubeone.steps.etcd.space.FullEtcd;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepServices;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the etcd maintenance scripts and steps against each etcd version of the lab's mirror. It starts no lab hosts. */
@OnLabHosts
@Tag(Tier.NIGHTLY)
class EtcdSpaceIT {
    private static final String NO_SPACE = "database space exceeded";

    private LoopbackEtcd etcd;
    private EtcdMaintainer maintainer;

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.kubeone.lab.LoopbackEtcd#binaries")
    void maintainsARealCluster(Path binary, @TempDir Path folder) throws IOException {
        try (var cluster = new LoopbackEtcd(binary, folder)) {
            etcd = cluster;
            maintainer = new EtcdMaintainer(etcd.gateway(), etcd.jobs(), line -> {});
            etcd.start();
            put("earlier", "kept");

            reportsAHealthyCluster();
            reclaimsOldRevisions();
            parksWhileLiveDataFillsTheQuota();
            disarmsOnlyWhatWasAskedFor();
            protectsQuorum();
            assertThat(etcd.post("/v3/kv/range", "{\"key\":\"" + base64("earlier") + "\"}"))
                    .contains(base64("kept"));
            reportsLostQuorum();
        }
    }

    private void reportsAHealthyCluster() {
        var status = etcd.gateway().status();

        assertThat(status.health()).isEqualTo(Health.HEALTHY);
        assertThat(status.members())
                .extracting(MemberStatus::role)
                .containsExactlyInAnyOrder("leader", "follower", "follower");
        assertThat(status.members()).allSatisfy(member -> {
            assertThat(member.name()).isEqualTo(member.host());
            assertThat(member.space().quotaBytes()).isEqualTo(LoopbackEtcd.QUOTA);
            assertThat(member.space().bytes()).isPositive();
            assertThat(member.space().freeDiskBytes()).isPositive();
        });
    }

    private void reclaimsOldRevisions() {
        var order = fill(n -> "overwritten", 500_000).healthyLeaderLast();
        assertThat(order.get(2).role()).isEqualTo("leader");

        assertThat(runSteps()).extracting(StepResult::changed).containsExactly(true, true, true, false);

        assertThat(etcd.requests())
                .filteredOn(request -> request.endsWith("DefragmentMember"))
                .isEqualTo(order.stream()
                        .map(member -> member.host() + " DefragmentMember")
                        .toList());
        var after = etcd.await(status -> status.health() == Health.HEALTHY);
        assertThat(after.members()).allMatch(member -> member.space().percent() < 20);
        assertThat(put("later", "written")).contains("header");
        assertThat(etcd.post("/v3/kv/range", "{\"key\":\"" + base64("/kubeone/write-check") + "\"}"))
                .doesNotContain("kvs");
        assertThat(runSteps()).noneMatch(StepResult::changed);
    }

    private void parksWhileLiveDataFillsTheQuota() {
        // Each defragmentation reclaims some overhead, which the next round fills with live data.
        assertFails(
                () -> IntStream.range(0, 5).forEach(round -> {
                    fill(n -> "live/" + round + "/" + n, 100_000);
                    runSteps();
                }),
                FailureKind.WAITING_FOR_DECISION,
                "live data fills the database");
        assertFails(maintainer::proveWrite, FailureKind.ETCD, NO_SPACE);

        etcd.post(
                "/v3/kv/deleterange",
                "{\"key\":\"" + base64("live/") + "\",\"range_end\":\"" + base64("live0") + "\"}");
        // A retry resumes at the step that was parked.
        new FullEtcd().steps().stream().skip(1).forEach(this::run);
        etcd.await(status -> status.health() == Health.HEALTHY);
    }

    private void disarmsOnlyWhatWasAskedFor() {
        var second = etcd.gateway().status().member("cp-2", "").id();
        raise(second, EtcdAlarm.NOSPACE);
        raise("abc", EtcdAlarm.NOSPACE);
        etcd.await(status -> status.alarms().size() == 2);

        assertThat(maintainer.disarm("cp-1", false).alarms()).isEmpty();
        var one = maintainer.disarm("cp-2", false);
        assertThat(one.alarms()).containsExactly(new EtcdAlarm(second, "cp-2", EtcdAlarm.NOSPACE));
        assertThat(one.warnings()).containsExactly("the alarm NOSPACE on abc is still active");

        raise(second, EtcdAlarm.CORRUPT);
        assertFails(() -> maintainer.disarm("", false), FailureKind.REFUSED_BY_GUARD, "CORRUPT for cp-2");
        assertFails(this::runSteps, FailureKind.REFUSED_BY_GUARD, "CORRUPT for cp-2");
        assertThat(maintainer.disarm("", true).alarms()).hasSize(2);
        etcd.await(status -> status.health() == Health.HEALTHY);
    }

    private void protectsQuorum() {
        var follower = etcd.gateway().status().healthyLeaderLast().get(0).name();
        etcd.kill(follower);
        var leader = etcd.await(status -> status.healthyLeaderLast().size() == 2)
                .healthyLeaderLast()
                .get(1)
                .name();
        etcd.requests().clear();

        assertFails(
                () -> maintainer.defragment(leader, false, ""),
                FailureKind.REFUSED_BY_GUARD,
                follower + " (connection refused)");
        assertFails(() -> maintainer.defragment(follower, true, ""), FailureKind.ETCD, "not known to be healthy");
        assertThat(etcd.requests()).isEmpty();
        assertThat(maintainer.defragment(leader, true, "").bytesAfter()).isPositive();
    }

    private void reportsLostQuorum() {
        var remaining = etcd.gateway().status().healthyLeaderLast();
        raise(remaining.get(1).id(), EtcdAlarm.NOSPACE);
        etcd.await(status ->
                status.members().stream().filter(MemberStatus::healthy).count() == 2);
        etcd.kill(remaining.get(0).name());

        var status = etcd.await(now -> now.quorum() == EtcdStatus.Quorum.LOST);

        assertThat(status.listed("")).extracting(MemberStatus::name).containsExactly("cp-1", "cp-2", "cp-3");
        assertThat(status.member(remaining.get(1).name(), "").raftIndex()).isPositive();
        assertThat(status.alarms()).hasSize(1);
        assertFails(() -> maintainer.disarm("", false), FailureKind.ETCD, "lost quorum");
        assertFails(() -> maintainer.defragment("cp-1", true, ""), FailureKind.ETCD, "lost quorum");
    }

    private EtcdStatus fill(IntFunction<String> key, int bytes) {
        var value = "x".repeat(bytes);
        assertThat(IntStream.range(0, 500)
                        .anyMatch(n -> put(key.apply(n), value).contains(NO_SPACE)))
                .isTrue();
        return etcd.await(status ->
                status.raised(EtcdAlarm.NOSPACE) && status.healthyLeaderLast().size() == 3);
    }

    private String put(String key, String value) {
        return etcd.post("/v3/kv/put", "{\"key\":\"" + base64(key) + "\",\"value\":\"" + base64(value) + "\"}");
    }

    private void raise(String memberId, String alarm) {
        assertThat(etcd.post(
                        "/v3/maintenance/alarm",
                        "{\"action\":\"ACTIVATE\",\"memberID\":\"" + new BigInteger(memberId, 16) + "\",\"alarm\":\""
                                + alarm + "\"}"))
                .contains(alarm);
    }

    private List<StepResult> runSteps() {
        return new FullEtcd().steps().stream().map(this::run).toList();
    }

    /** The services have no Kubernetes API, so a step that uses it fails. */
    private StepResult run(Step<?> step) {
        var planned = PlannedStepBuilder.builder()
                .after(List.of())
                .kind(StepKind.usualFor(step.name()))
                .subject(Subject.ofHost(PlannedStep.CLUSTER))
                .differences(List.of())
                .id("cluster/" + step.name())
                .name(step.name())
                .host(PlannedStep.CLUSTER)
                .title("")
                .reason("")
                .inputs(Map.of())
                .policy(StepPolicy.DEFAULT)
                .build();
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .cluster("demo")
                .runId("testrun1")
                .step(planned)
                .target(etcd.controlPlanes().get(0))
                .controlPlanes(etcd.controlPlanes())
                .build();
        return step.run(new StepContext(input, new StepServices(etcd, null, null, null, null, null), line -> {}));
    }

    private static void assertFails(ThrowingCallable action, FailureKind kind, String text) {
        assertThatThrownBy(action)
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        OperatorException.class,
                        e -> assertThat(e.failure().kind()).isEqualTo(kind));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
