package dev.kubeone.steps.etcd.space;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.planner.Planner;
import dev.kubeone.steps.step.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

class FullEtcdTest {
    private static final CheckFact NOSPACE = CheckFact.of("etcd.alarm", "NOSPACE");

    private final FullEtcd full = new FullEtcd();

    @Test
    void plansTheStepsInOrderOnlyForNospace() {
        assertThat(full.planned(cluster(NOSPACE)))
                .extracting(PlannedStep::name)
                .containsExactly("CompactEtcd", "DefragmentEtcd", "DisarmEtcd", "CheckEtcdWrites")
                .isEqualTo(full.steps().stream().map(Step::name).toList());
        assertThat(full.applies(cluster(NOSPACE))).isTrue();

        for (var other : List.of(
                cluster(),
                cluster(CheckFact.of("etcd.alarm", "CORRUPT")),
                cluster(NOSPACE, CheckFact.of("etcd.corruptMembers", "1e")))) {
            assertThat(full.applies(other)).isFalse();
            assertThat(full.planned(other)).isEmpty();
        }
    }

    @Test
    void applyStartsWithThem() {
        var plan = Planner.plan(RunKind.APPLY, cluster(NOSPACE));

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.stages().get(0).lanes())
                .singleElement()
                .satisfies(lane -> assertThat(lane.steps()).isEqualTo(full.planned(cluster(NOSPACE))));
    }

    @Test
    void reportsEightyPercentOfTheMembersOwnQuota() {
        assertThat(findings(size(6_399, 100, 8_000))).isEmpty();
        assertThat(findings(size(6_400, 100, 8_000))).singleElement().satisfies(finding -> {
            assertThat(finding.what()).contains("80% of its quota on cp-1 (8000 MB)");
            assertThat(finding.next()).isEqualTo("run: kubeone-client etcd defragment --all --compact");
        });
        assertThat(findings(size(7_000, 6_900, 8_000)))
                .singleElement()
                .satisfies(finding -> assertThat(finding.next()).contains("quotaBackendBytes"));
    }

    @Test
    void growthDoesNotChangeThePlansHash() {
        assertThat(Planner.plan(RunKind.RECONCILE, cluster(size(6_500, 100, 8_000)))
                        .hash())
                .isEqualTo(Planner.plan(RunKind.RECONCILE, cluster(size(6_900, 200, 8_000)))
                        .hash());
    }

    @Test
    void anUpgradeWarns() {
        assertThat(Planner.plan(RunKind.UPGRADE, cluster(size(900, 100, 1_000))).warnings())
                .anyMatch(warning -> warning.contains("80% of its quota on cp-1 (1000 MB)"));
    }

    private static List<Finding> findings(CheckFact status) {
        return Planner.plan(RunKind.RECONCILE, cluster(status)).findings().stream()
                .filter(finding -> finding.id().equals("cluster/etcd-quota"))
                .toList();
    }

    private static CheckFact size(long fileMb, long inUseMb, long quotaMb) {
        return CheckFact.of(
                "etcd.status", "c1", "1e", "1e", "7", fileMb + "000000", inUseMb + "000000", quotaMb + "000000");
    }

    /** Returns a running cluster whose first control plane has these facts. */
    private static ClusterView cluster(CheckFact... facts) {
        var view = UpgradeExample.at("1.34.4").wanted().to("1.34.4");
        var hosts = view.facts().hosts().stream()
                .map(host -> host.host().equals("cp-1")
                        ? host.toBuilder().checks(List.of(facts)).build()
                        : host)
                .toList();
        return view.seeing(new ClusterFacts(hosts, view.facts().api(), FormerHosts.NONE));
    }
}
