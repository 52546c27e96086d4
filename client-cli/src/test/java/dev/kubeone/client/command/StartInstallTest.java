package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests install planning, approval, execution and concurrent clients. */
final class StartInstallTest extends CommandCase {
    @Test
    void anInstallShowsItsPlanAndRunsAfterYes() {
        cluster.plans(Samples.plan(), Samples.plan(), Samples.nothingToDo());
        answer("yes\n");

        assertThat(run("start-install")).isZero();

        assertThat(out()).contains("Plan for prod: install Kubernetes 1.34.4", "! kubeadm init");
        assertThat(out())
                .containsPattern("http://ui/namespaces/default/workflows/cluster%2Fprod/[\\w-]+/user-metadata");
        assertThat(out().split("Plan for prod", -1)).hasSize(2);
        assertThat(err()).contains("Only 'yes' is accepted");
        assertThat(cluster.ran).containsExactly("PrepareOs", "PrepareOs", "KubeadmInit");
    }

    @Test
    void theTimingTableIsPrintedOnlyWithTheFlag() {
        cluster.plans(Samples.plan(), Samples.nothingToDo());

        assertThat(run("start-install", "-y", "--timings")).isZero();
        assertThat(out()).contains("HOST TIME", "all stages", "prod: install 1.34.4, done after");
        forget();

        assertThat(run("watch", "prod")).isZero();
        assertThat(out()).contains("prod: install 1.34.4, done after").doesNotContain("HOST TIME");
        forget();

        assertThat(run("watch", "prod", "--timings")).isZero();
        assertThat(out()).contains("HOST TIME");
    }

    @Test
    void anyOtherWordThanYesChangesNothing() {
        cluster.plans(Samples.plan());
        answer("y\n");

        assertThat(run("start-install")).isEqualTo(24);

        assertThat(out()).contains("The plan was not approved. Nothing was changed.");
        assertThat(cluster.ran).isEmpty();
    }

    @Test
    void endOfInputDeclines() {
        cluster.plans(Samples.plan());
        answer("");

        assertThat(run("start-install")).isEqualTo(24);
        assertThat(cluster.ran).isEmpty();
    }

    @Test
    void aPipeGetsAppendedLines() {
        cluster.plans(Samples.plan(), Samples.nothingToDo());

        assertThat(run("start-install", "-y")).isZero();

        assertThat(out()).containsPattern("\\[00:\\d\\d] prod cp-1 kubeadm init: started");
        assertThat(out()).containsPattern("\\[00:\\d\\d] prod cp-1 kubeadm init: done in ");
        assertThat(out()).doesNotContain("\u001b");
    }

    @Test
    void aHealthyClusterHasNothingToDo() {
        cluster.plans(Samples.nothingToDo());

        assertThat(run("start-install", "-y")).isZero();
        assertThat(out()).contains("Nothing to do: prod matches the manifest.");
    }

    @Test
    void blockersRefuseTheInstallAndShowAdvice() {
        cluster.plans(Samples.blocked());

        assertThat(run("start-install", "-y")).isEqualTo(21);
        assertThat(out()).contains("x cp-1: 1 CPU, 2 are needed [EnoughResources]", "→ give the host 2 CPUs");
        assertThat(out()).containsOnlyOnce("1 CPU, 2 are needed").contains("refused after");
        forget();

        assertThat(run("watch", "prod")).isEqualTo(21);
        assertThat(out()).containsOnlyOnce("cp-1: 1 CPU, 2 are needed → give the host 2 CPUs");
    }

    @Test
    void aChangedPlanShowsTheDifferenceAndPromptsAgain() {
        cluster.plans(Samples.plan(), Samples.changed(), Samples.changed(), Samples.nothingToDo());
        answer("yes\nyes\n");

        assertThat(run("start-install")).isZero();

        assertThat(out()).contains("The hosts have changed since the plan was shown:");
        assertThat(cluster.ran).containsExactly("KubeadmInit");
    }

    @Test
    void aWarningIsPrintedOnceAlthoughThePlanChanges() {
        var first =
                Samples.plan().toBuilder().warnings(List.of("an old kernel")).build();
        var changed = Samples.changed().toBuilder()
                .warnings(List.of("an old kernel", "a full disk"))
                .build();
        cluster.plans(first, changed, changed, Samples.nothingToDo());
        answer("yes\nyes\n");

        assertThat(run("install")).isZero();

        assertThat(out()).containsOnlyOnce("an old kernel").contains("  - a full disk");
    }

    @Test
    void aSecondStartReportsTheLockHolder() {
        cluster.plans(Samples.plan(), Samples.nothingToDo());
        cluster.failing("PrepareOs");
        run("start-install", "-y");
        forget();

        assertThat(run("start-install", "-y")).isEqualTo(22);

        assertThat(err())
                .contains("error: prod is locked by another run: Install prod 1.34.4 on 1 control plane, 1 worker")
                .contains("started by " + System.getProperty("user.name") + "@desk")
                .contains("needs attention, 0%")
                .contains("kubeone-client watch prod")
                .contains("no second run was started");
    }

    @Test
    void detachLeavesTheRunToItself() {
        cluster.plans(Samples.plan(), Samples.nothingToDo());

        cluster.holdSteps();
        assertThat(run("start-install", "-y", "--detach")).isZero();
        cluster.letStepsGo();
        assertThat(out()).contains("continues without this client", "kubeone-client watch prod");
        assertThat(run("watch", "prod")).isZero();
    }

    @Test
    void aFinishedInstallAsJsonIsOneDocumentAndNothingElse() throws IOException {
        cluster.plans(Samples.plan(), Samples.nothingToDo());

        assertThat(run("start-install", "-y", "-o", "json")).isZero();

        assertThat(json().get("cluster").asText()).isEqualTo("prod");
        assertThat(json().get("percent").asInt()).isEqualTo(100);
        assertThat(json().get("run").get("state").asText()).isEqualTo("DONE");
        assertThat(json().get("run").get("steps")).hasSize(3);
        assertThat(err()).contains("kubeadm init: started");
    }
}
