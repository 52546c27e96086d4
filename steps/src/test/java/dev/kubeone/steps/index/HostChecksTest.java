package dev.kubeone.steps.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.stored.FormerFactKinds;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.drain.NodeFaults;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.planner.Planner;
import dev.kubeone.steps.step.StepContract;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of every host check. */
class HostChecksTest {
    /** Reported by Java code. */
    private static final Set<String> NOT_LITERAL = Set.of(
            "closed",
            "forwardingRefused",
            "alarm",
            "unstartedMembers",
            "status",
            "members",
            "peers",
            "corruptMembers",
            "wrongVoters",
            "unknownVoters",
            "inherited",
            "edited",
            "ofOtherTool",
            "fromKubeOne",
            "managers",
            "untrusted",
            "kubeletUser",
            "replacedTokenKey",
            "embeddedKubeletCertificate");

    static List<HostCheck<?>> checks() {
        return HostChecks.ALL;
    }

    @ParameterizedTest
    @MethodSource("checks")
    void theCollectorReportsExactlyTheComponentsOfItsRecord(HostCheck<?> check) {
        var code = check.collector().withoutPrelude().replaceAll("(?m)^\\s*#.*$", "");
        // Several collectors share an OS family's script, but only the packages collector calls package_facts.
        var own = check.name().equals("packages") ? code : code.replaceAll("(?ms)^package_facts\\(\\).*?^}", "");
        var reported = Pattern.compile("\\bfact ([a-z]\\w+)")
                .matcher(own)
                .results()
                .map(match -> match.group(1))
                .filter(name -> !name.equals(CheckFact.UNKNOWN));

        assertThat(reported.distinct())
                .containsExactlyInAnyOrderElementsOf(components(check)
                        .filter(name -> !NOT_LITERAL.contains(name))
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("checks")
    void theCollectorGetsEveryVariableThatItReads(HostCheck<?> check) {
        var given = new HostObserver(null, OsCatalog.shipped())
                .environment(Example.manifest(), Example.manifest().leader());

        assertThat(StepContract.required(check.collector())).isSubsetOf(given.keySet());
    }

    @ParameterizedTest
    @MethodSource("checks")
    void aDiagnosisRunsEveryCheckWithFaultsAndGivesItsVariables(HostCheck<?> check) {
        var hasFaults = Stream.of(check.getClass().getDeclaredMethods())
                .anyMatch(method -> method.getName().equals("faults"));

        assertThat(NodeFaults.CHECKS.contains(check)).isEqualTo(hasFaults);
        if (hasFaults) {
            assertThat(StepContract.required(check.collector()))
                    .isSubsetOf(
                            HostObserver.diagnosisEnvironment(Example.manifest().leader())
                                    .keySet());
        }
    }

    @Test
    void everyKindInOldHistoriesHasAComponent() {
        var keys = HostChecks.ALL.stream()
                .flatMap(check -> components(check).map(name -> check.name() + "." + name))
                .toList();

        assertThat(FormerFactKinds.KEYS.values().stream()
                        .map(CheckFact::of)
                        .filter(fact -> !fact.is(CheckFact.UNKNOWN))
                        .map(CheckFact::key))
                .hasSize(62)
                .doesNotHaveDuplicates()
                .isSubsetOf(keys);
    }

    @Test
    void aHostWithMissingFactsIsNotInstalled() {
        var plan = Planner.plan(RunKind.INSTALL, incomplete(Example.bareCluster()));

        assertThat(plan.blockers()).singleElement().satisfies(blocker -> {
            assertThat(blocker.guard()).isEqualTo("HostObserved");
            assertThat(blocker.why()).isEqualTo("could not check the filesystems: timed out after 30 s");
        });
    }

    @Test
    void aNodeWithMissingFactsIsReportedAndNotRepaired() {
        var view = UpgradeExample.at("1.34.4").wanted().to("1.34.4").fixingAll();
        var plan = Planner.plan(RunKind.RECONCILE, incomplete(view));

        assertThat(Planner.plan(RunKind.RECONCILE, view).steps())
                .anyMatch(step -> step.host().equals("w-1"));
        assertThat(plan.steps()).isNotEmpty().noneMatch(step -> step.host().equals("w-1"));
        assertThat(plan.findings()).anyMatch(finding -> finding.id().equals("w-1/unchecked/the-filesystems"));
    }

    @Test
    void aResetProceedsWithMissingFacts() {
        assertThat(Planner.plan(
                                RunKind.RESET,
                                incomplete(UpgradeExample.at("1.34.4").wanted()))
                        .steps())
                .anyMatch(step -> step.id().equals("w-1/ResetHost"));
    }

    /** The disk collector of w-1 timed out before it reported the free space. */
    private static ClusterView incomplete(ClusterView view) {
        var hosts = view.facts().hosts().stream()
                .map(host -> host.host().equals("w-1")
                        ? host.toBuilder()
                                .machine(
                                        host.machine().toBuilder().freeDiskMb(0).build())
                                .checks(List.of(
                                        CheckFact.of("disk.incomplete", "the filesystems", "timed out after 30 s")))
                                .build()
                        : host);
        return view.seeing(new ClusterFacts(hosts.toList(), view.facts().api(), FormerHosts.NONE));
    }

    private static Stream<String> components(HostCheck<?> check) {
        return Arrays.stream(check.type().getRecordComponents()).map(RecordComponent::getName);
    }
}
