package dev.kubeone.steps.endpoint;

import static dev.kubeone.steps.ObservedCluster.blockers;
import static dev.kubeone.steps.ObservedCluster.ids;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.manifest.CloudProvider;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.balancer.BalancerFiles;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When an apply changes the API endpoint, and what blocks the built-in one. */
class EndpointChangeTest {
    private static final String MOVES =
            "ConfigureBalancer|CheckEndpoint|MoveKubeconfigs|PublishEndpoint|RecordEndpoint";

    private final ObservedCluster cluster = new ObservedCluster();

    @BeforeEach
    void behindALoadBalancer() {
        uses("192.0.2.10:6443", "192.0.2.10:6443");
    }

    @Test
    void anUnchangedEndpointNeedsNothingEvenWithoutItsPortOrWithALocalAdminConf() {
        uses("192.0.2.10", "192.0.2.10:6443");
        cluster.change(
                "cp-2",
                state -> state.toBuilder().server("https://192.0.2.12:6443").build());

        assertThat(ids(cluster.plan(RunKind.APPLY), MOVES)).isEmpty();
    }

    @Test
    void everyNodeReachesTheVirtualIpBeforeOneIsMoved() {
        virtualIp();

        var plan = cluster.plan(RunKind.APPLY);

        assertThat(ids(plan, MOVES))
                .doesNotHaveDuplicates()
                .containsSubsequence(
                        "cp-3/ConfigureBalancer",
                        "w-1/CheckEndpoint",
                        "cp-1/MoveKubeconfigs",
                        "w-1/MoveKubeconfigs",
                        "cp-1/PublishEndpoint")
                .doesNotContain("w-1/ConfigureBalancer")
                .endsWith("cp-1/RecordEndpoint");
        assertThat(plan.warnings()).contains("the API endpoint changes from 192.0.2.10:6443 to 192.0.2.100:8443");
    }

    @Test
    void aChangeThatWasInterruptedBeforeItsLastStepIsCompleted() {
        uses("old.example.com:6443", "192.0.2.10:6443");

        assertThat(ids(cluster.plan(RunKind.APPLY), MOVES)).contains("cp-1/PublishEndpoint", "cp-1/RecordEndpoint");
    }

    @Test
    void onlyAnApplyWithAnApiAndAllHostsChangesIt() {
        virtualIp();
        assertThat(blockers(cluster.plan(RunKind.RECONCILE))).anyMatch(text -> text.startsWith("SameEndpoint"));

        cluster.put(HostFacts.unreachable(
                "w-1", new Failure(FailureKind.HOST_UNREACHABLE, "observe", "w-1", "no route", "")));
        assertThat(blockers(cluster.plan(RunKind.APPLY))).anyMatch(text -> text.startsWith("SameEndpoint"));
    }

    @ParameterizedTest
    @CsvSource({
        "respondingMac,02:42:ac:1e:00:1e,is in use by the machine",
        "otherSubnets,198.51.100.0/24,none of the host's subnets",
        "holds,'',which kubeone did not assign",
        "portInUse,'',listening on port 8443"
    })
    void anUnusableVirtualIpIsRefused(String fact, String value, String why) {
        virtualIp();
        cluster.add("cp-2", CheckFact.of("balancer." + fact, value));

        assertThat(blockers(cluster.plan(RunKind.APPLY)))
                .singleElement()
                .asString()
                .contains("VirtualIpUsable", why);
    }

    @Test
    void aCloudWithoutVirtualIpsIsRefused() {
        virtualIp();
        cluster.manifest = cluster.manifest.toBuilder()
                .cloudProvider(cluster.manifest.cloudProvider().toBuilder()
                        .none(null)
                        .aws(new CloudProvider.Aws("", null))
                        .build())
                .build();

        assertThat(blockers(cluster.plan(RunKind.APPLY)))
                .contains("VirtualIpUsable: the network of aws does not carry a virtual IP");
    }

    @Test
    void aNewHostSeesTheClustersOwnAddressAndTwoHoldersAreReported() {
        virtualIp();
        uses("192.0.2.100:8443", "192.0.2.100:8443");
        List.of("cp-1", "cp-2")
                .forEach(
                        host -> cluster.add(host, CheckFact.of("balancer.configured"), CheckFact.of("balancer.holds")));
        cluster.add("cp-3", CheckFact.of("balancer.respondingMac", "02:42:ac:1e:00:1e"));

        var plan = cluster.plan(RunKind.RECONCILE);

        assertThat(ids(plan, MOVES)).contains("cp-3/ConfigureBalancer");
        assertThat(plan.findings()).anyMatch(finding -> finding.what().contains("on 2 hosts at once: cp-1, cp-2"));
    }

    @Test
    void aStoppedUnitOfTheBuiltInEndpointIsStartedAgain() {
        virtualIp();
        uses("192.0.2.100:8443", "192.0.2.100:8443");
        cluster.add(
                "cp-2",
                CheckFact.of("balancer.configured"),
                CheckFact.of("balancer.stoppedUnits", "api-endpoint-haproxy"));

        assertThat(cluster.plan(RunKind.APPLY).steps())
                .filteredOn(step -> step.differences().stream()
                        .anyMatch(Difference.because("api-endpoint-haproxy is not running, or not enabled")::equals))
                .extracting(PlannedStep::id)
                .containsExactly("cp-2/ConfigureBalancer");
    }

    @Test
    void theBuiltInEndpointIsRemovedOnlyAfterEveryNodeHasLeftIt() {
        uses("192.0.2.100:8443", "192.0.2.100:8443");
        for (var host : ObservedCluster.CONTROL_PLANES) {
            cluster.put(cluster.host(host).toBuilder()
                    .files(Map.of(BalancerFiles.HAPROXY_UNIT, "digest"))
                    .build());
        }

        var plan = cluster.plan(RunKind.APPLY);

        assertThat(ids(plan, MOVES))
                .containsSubsequence("w-1/MoveKubeconfigs", "cp-1/PublishEndpoint", "cp-1/ConfigureBalancer");
        assertThat(plan.steps())
                .filteredOn(step -> step.name().equals("ConfigureBalancer"))
                .hasSize(3)
                .extracting(PlannedStep::title)
                .containsOnly("remove the built-in API endpoint");
    }

    private void virtualIp() {
        cluster.manifest = cluster.manifest.toBuilder()
                .apiEndpoint(new ApiEndpoint("192.0.2.100", 8443, List.of(), "192.0.2.100", null, null))
                .build();
    }

    private void uses(String recorded, String onHosts) {
        cluster.api = cluster.api.toBuilder().endpoint(recorded).build();
        cluster.manifest
                .hosts()
                .forEach(host -> cluster.change(
                        host.displayName(),
                        state -> state.toBuilder().server("https://" + onHosts).build()));
    }
}
