package dev.kubeone.model.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.record.ClusterRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LatestBackupTest {
    private static final ClusterRecord INSTALLED_AT_5 = ClusterRecord.of("b", 5);

    @Test
    void theBackupsOfAnEarlierClusterAreLeftOut() {
        var all =
                List.of(archive(8, "a", "uid-a", 900), archive(7, "b", "uid-b", 10), snapshot(6, 9), snapshot(4, 800));

        assertThat(LatestBackup.candidates(all, INSTALLED_AT_5))
                .extracting(Backup::name)
                .containsExactly("7", "6");
    }

    @Test
    void aClusterWithoutBackupsDoesNotGetThoseOfAnother() {
        assertThatThrownBy(() -> LatestBackup.candidates(List.of(archive(4, "a", "uid-a", 1)), INSTALLED_AT_5))
                .hasMessageContaining("all backups belong to an earlier cluster");
        assertThat(LatestBackup.candidates(List.of(), INSTALLED_AT_5)).isEmpty();
    }

    @Test
    void aClusterThatIsOlderThanItsRecordKeepsItsBackups() {
        var all = List.of(archive(3, "b", "uid", 30), archive(2, "", "uid", 20), archive(1, "", "", 10));

        assertThat(LatestBackup.candidates(all, ClusterRecord.of("b", 0))).isEqualTo(all);
    }

    @Test
    void withoutARecordSeveralClustersAreAmbiguous() {
        var all = List.of(archive(8, "a", "uid-a", 1), archive(7, "b", "uid-b", 1));

        assertThatThrownBy(() -> LatestBackup.candidates(all, null)).hasMessageContaining("several clusters");
        assertThat(LatestBackup.candidates(all.subList(0, 1), null)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"other, 5000", "'', 3", "uid, 99"})
    void aBackupAfterALossOfDataIsNotSelected(String uid, long revision) {
        var all = List.of(
                archive(9, "b", uid, revision),
                archive(8, "b", uid, 2),
                archive(7, "b", "uid", 100),
                archive(6, "b", "uid", 50));

        assertThatThrownBy(() -> LatestBackup.candidates(all, INSTALLED_AT_5))
                .hasMessageContainingAll("etcd had lost data when 9 was taken", "the last backup before that is 7");
    }

    @Test
    void aRestoreEndsTheLossOfData() {
        var all = List.of(
                archive(9, "b", "uid", 1_000_000_100), archive(8, "b", "other", 2), archive(7, "b", "uid", 100));

        assertThat(LatestBackup.candidates(all, INSTALLED_AT_5))
                .first()
                .extracting(Backup::name)
                .isEqualTo("9");
    }

    private static Backup snapshot(int time, long revision) {
        return archive(time, "", "", revision).toBuilder()
                .kind(Backup.Kind.SNAPSHOT)
                .build();
    }

    private static Backup archive(int time, String id, String uid, long revision) {
        return BackupBuilder.builder()
                .controlPlanes(List.of())
                .recipients(List.of())
                .cluster("prod")
                .name(String.valueOf(time))
                .kind(Backup.Kind.FULL)
                .takenAtMs(time)
                .clusterId(id)
                .clusterUid(uid)
                .revision(revision)
                .build();
    }
}
