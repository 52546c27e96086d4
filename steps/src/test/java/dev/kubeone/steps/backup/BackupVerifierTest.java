package dev.kubeone.steps.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupBuilder;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupVerifierTest {

    private static final Backup BACKUP = BackupBuilder.builder()
            .clusterUid("")
            .clusterId("")
            .controlPlanes(List.of())
            .recipients(List.of())
            .cluster("demo")
            .name("b")
            .caHash("ours")
            .revision(100)
            .build();

    @Test
    void theClusterIsComparedOnlyIfItHasTheSameCaAndTheRevision() {
        assertThat(compared("revision=100 namespaces=4 keys=50 caHash=ours liveKeys=50"))
                .endsWith("50 keys at revision 100, as the cluster does");
        assertThat(compared("revision=103 namespaces=4 keys=50 caHash=other liveKeys=7"))
                .endsWith("for comparison");
        assertThat(compared("revision=100 namespaces=4 keys=50 caHash=ours")).endsWith("for comparison");
    }

    @ParameterizedTest
    @CsvSource({
        "rejected=checksum, REFUSED_BY_GUARD, etcdutl rejects",
        "revision=99 namespaces=4 keys=50, REFUSED_BY_GUARD, revision 99 instead of 100",
        "revision=100 keys=50, REFUSED_BY_GUARD, no Kubernetes namespaces",
        "revision=100 namespaces=4 keys=50 caHash=ours liveKeys=51, REFUSED_BY_GUARD, and the cluster 51",
        "keys=50, COMMAND_FAILED, could not read"
    })
    void onlyEvidenceOfDamageIsReportedAsDamage(String found, FailureKind kind, String why) {
        assertThatThrownBy(() -> compared(found)).isInstanceOfSatisfying(OperatorException.class, e -> {
            assertThat(e.failure().kind()).isEqualTo(kind);
            assertThat(e.failure().why()).contains(why);
        });
    }

    private static String compared(String found) {
        return BackupVerifier.compared(
                BACKUP,
                "cp-1",
                Arrays.stream(found.split(" "))
                        .map(pair -> pair.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    }
}
