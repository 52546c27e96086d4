package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.Samples;
import dev.kubeone.model.plan.RunKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReplaceDataCommandTest extends CommandCase {

    private void plans(RunKind kind) {
        var work = Samples.reset("cp-1").toBuilder().kind(kind).build();
        cluster.plans(work, work, work.toBuilder().stages(List.of()).build());
    }

    @ParameterizedTest
    @CsvSource({
        "RESTORE,restore latest,prod,1",
        "RESTORE,restore latest,yes,0",
        "RECOVER,etcd recover,prod,1",
        "RECOVER,etcd recover,yes,0"
    })
    void runsOnlyAfterTheClusterNameIsTyped(RunKind kind, String command, String typed, int steps) {
        plans(kind);
        answer(typed + "\n");

        var code = run(command.split(" "));

        assertThat(err()).contains("This plan replaces the data in etcd. Enter the cluster name");
        assertThat(cluster.ran).hasSize(steps);
        assertThat(code == 0).isEqualTo(steps > 0);
    }

    @Test
    void aDryRunChangesNothingEvenIfApproved() {
        plans(RunKind.RECOVER);

        assertThat(run("etcd", "recover", "--dry-run", "-y")).isZero();

        assertThat(out()).contains("Plan for prod");
        assertThat(cluster.ran).isEmpty();
    }

    @Test
    void aRestoreNeverGuessesTheBackup() {
        assertThat(run("restore", "-y")).isEqualTo(2);

        assertThat(err()).contains("exactly one of BACKUP and --file is required");
    }
}
