package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.simulation.ExampleCluster;
import dev.kubeone.testing.Tier;
import dev.kubeone.workflows.contract.Names;
import io.temporal.client.WorkflowOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs 5 MB of addons, which exceeds the Temporal payload limit, with a signed request. */
@Tag(Tier.NIGHTLY)
class LargeAddonsIT {
    private static final int DEFINITIONS = 50;
    private static final int BYTES_EACH = 100_000;
    private static final int MOST_HISTORY = 1_000_000;

    @TempDir
    private Path folder;

    @Test
    void theyAreInstalledWhileTheStoreComesAndGoes() throws Exception {
        try (var site = siteWithStore()) {
            var run = site.client().newUntypedWorkflowStub("InstallWorkflow", options());
            run.start(new RunRequest(
                    ExampleCluster.named("demo"), addons(), false, false, "owner@test", RunOptions.NONE));
            var shown = Awaitility.await("a plan")
                    .atMost(60, TimeUnit.SECONDS)
                    .until(
                            () -> run.query("status", RunStatus.class),
                            status -> status.state() == RunState.AWAITING_APPROVAL);
            var gone = Files.move(folder.resolve("payloads"), folder.resolve("elsewhere"));
            Files.writeString(folder.resolve("payloads"), "a file where the folder was");
            site.pinned(run.getExecution())
                    .update("approve", Answer.class, new ApproveRequest(shown.planHash(), "owner@test", ""));
            Awaitility.await("the run to say that the store is gone")
                    .atMost(60, TimeUnit.SECONDS)
                    .until(() -> site.history(run.getExecution()).contains("correct KUBEONE_PAYLOADS"));
            Files.delete(folder.resolve("payloads"));
            Files.move(gone, folder.resolve("payloads"));

            var status = site.result(run.getExecution(), 120);

            assertThat(status.state()).as(String.valueOf(status.failure())).isEqualTo(RunState.DONE);
            assertThat(site.history(run.getExecution()).length()).isLessThan(MOST_HISTORY);
        }
    }

    @Test
    void withoutAStoreTheyAreRefusedInOneSentence() {
        try (var site = new Site(folder, 50)) {
            assertThatThrownBy(() -> site.start(ExampleCluster.named("demo"), addons()))
                    .hasRootCauseInstanceOf(OperatorException.class)
                    .rootCause()
                    .hasMessageContaining("KUBEONE_PAYLOADS");
        }
    }

    private Site siteWithStore() throws IOException {
        var owner = TestSigner.in(folder.resolve("owner"));
        Files.createDirectories(folder.resolve("state"));
        Files.writeString(folder.resolve("state/allowed_signers"), owner.line("owner@test", ""));
        var site = new Site(
                folder, 50, Map.of("KUBEONE_PAYLOADS", "file:" + folder.resolve("payloads")), Optional.of(owner));
        site.startWorker();
        return site;
    }

    private static WorkflowOptions options() {
        return WorkflowOptions.newBuilder()
                .setWorkflowId(Names.clusterWorkflow("demo"))
                .setTaskQueue(Names.SIMULATED_TASK_QUEUE)
                .build();
    }

    /**
     * Field descriptions make up most of a CustomResourceDefinition. These cannot be compressed below half their size.
     */
    static FileBundle addons() {
        var random = new Random(1);
        var text = new StringBuilder();
        for (var n = 0; n < DEFINITIONS; n++) {
            var description = new byte[BYTES_EACH / 2];
            random.nextBytes(description);
            text.append("---\napiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\n")
                    .append("metadata: {name: things" + n + ".example.com}\n")
                    .append("spec: {group: example.com, scope: Namespaced, description: "
                            + HexFormat.of().formatHex(description) + "}\n");
        }
        return ExampleCluster.addons(text.toString());
    }
}
