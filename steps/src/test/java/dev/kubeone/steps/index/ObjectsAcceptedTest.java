package dev.kubeone.steps.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.RefusedObject;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.planner.Planner;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ObjectsAcceptedTest {
    private static final RefusedObject JOB = new RefusedObject(
            "shop",
            "Job shop/seed",
            "spec.template: field is immutable",
            true,
            "kubectl -n shop delete job.batch seed");
    private static final RefusedObject NEW_FIELD =
            new RefusedObject("shop", "Service shop/web", ".spec.next: field not declared in schema", false, "");

    private static Plan plan(RunKind kind, String version) {
        var view = UpgradeExample.at("1.34.4").wanted();
        var api =
                view.facts().api().toBuilder().refused(List.of(JOB, NEW_FIELD)).build();
        return Planner.plan(
                kind, view.to(version).seeing(new ClusterFacts(view.facts().hosts(), api, FormerHosts.NONE)));
    }

    private static Stream<String> blockers(Plan plan) {
        return plan.blockers().stream()
                .filter(blocker -> blocker.guard().equals("ObjectsAccepted"))
                .map(Blocker::sentence);
    }

    @Test
    void eachObjectIsNamedWithItsCure() {
        assertThat(blockers(plan(RunKind.INSTALL, "1.34.4")))
                .satisfiesExactly(
                        job -> assertThat(job).contains("Job shop/seed", JOB.delete()),
                        service -> assertThat(service)
                                .contains("Service shop/web", "correct the object")
                                .doesNotContain("kubectl"));
    }

    @Test
    void theNextReleaseMayKnowAField() {
        var plan = plan(RunKind.UPGRADE, "1.35.4");

        assertThat(blockers(plan)).singleElement().asString().contains("Job shop/seed");
        assertThat(plan.warnings()).anyMatch(text -> text.contains("Service shop/web"));
    }

    @Test
    void aRunThatAppliesNoObjectsIsNotBlocked() {
        assertThat(blockers(plan(RunKind.RECONCILE, "1.34.4"))).isEmpty();
    }
}
