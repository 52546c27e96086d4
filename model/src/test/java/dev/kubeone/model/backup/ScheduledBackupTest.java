package dev.kubeone.model.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduledBackupTest {

    @Test
    void keepsTheNewestScheduledBackupsAndAllOthers() {
        var manual = at(8).toBuilder().scheduled(false).build();
        var earlierCluster = at(1).toBuilder().caHash("other").build();

        assertThat(expired(2, 0, at(9), manual, at(7), at(6), at(5), earlierCluster))
                .containsExactly("6", "5");
    }

    @Test
    void keepsTheNewestVerifiedBackupHoweverOldItIs() {
        assertThat(expired(1, 0, at(9), at(8), verified(7), verified(6))).containsExactly("8", "6");
    }

    @Test
    void keepsBackupsThatAreYoungerThanTheMinimumAge() {
        assertThat(expired(1, 2, at(9), at(8), at(7), at(6))).containsExactly("6");
    }

    @Test
    void theStatusReportsWhenTheVerifiedBackupWasTakenAndIgnoresBareSnapshots() {
        var bare = at(10).toBuilder().kind(Backup.Kind.SNAPSHOT).build();

        assertThat(BackupStatus.of(List.of(bare, at(9), verified(7)))).isEqualTo(new BackupStatus(9000, 7000, ""));
    }

    @Test
    void backupsOfAnEmptiedClusterNeverDisplaceGoodOnes() {
        for (var emptied : List.of("new", "")) {
            assertThat(expired(1, 0, of(9, emptied, 900), of(8, emptied, 800), of(7, "old", 700), of(6, "old", 600)))
                    .containsExactly("8");
        }
    }

    @Test
    void aFallOfTheRevisionProtectsEarlierBackupsEvenAfterItHasCaughtUp() {
        for (var uid : List.of("same", "")) {
            assertThat(expired(
                            1, 0, of(9, uid, 900), of(8, uid, 800), of(7, uid, 20), of(6, uid, 600), of(5, uid, 500)))
                    .containsExactly("8");
        }
    }

    @Test
    void retentionContinuesAcrossACaRotationAndARestore() {
        var otherCa = of(6, "old", 600).toBuilder().caHash("rotated").build();

        assertThat(expired(1, 0, of(9, "old", 9000), of(8, "emptied", 20), otherCa, of(5, "", 500)))
                .containsExactly("6", "5");
    }

    @Test
    void aBackupThatOnlyTheWorkerDecryptsDisplacesOnlyItsLikeAndDoesNotCount() {
        assertThat(expired(1, 0, ofWorker(9), ofWorker(8), at(7), verified(6), at(5)))
                .containsExactly("8");
        assertThat(expired(2, 0, at(9), ofWorker(8), at(7), at(6))).containsExactly("6");
        assertThat(BackupStatus.of(List.of(ofWorker(9), verified(7)))).isEqualTo(new BackupStatus(7000, 7000, ""));
    }

    @Test
    void automaticAndScheduledBackupsDoNotDisplaceEachOther() {
        assertThat(expired(1, 0, automatic(9), at(8), automatic(7), at(6))).containsExactly("7");
        assertThat(expired(1, 0, at(8), automatic(7), at(6), automatic(5))).containsExactly("6");
    }

    private static Backup ofWorker(int second) {
        return verified(second).toBuilder().recipients(List.of()).build();
    }

    private static Backup automatic(int second) {
        return at(second).toBuilder().scheduled(false).automatic(true).build();
    }

    private static Backup of(int second, String uid, long revision) {
        return verified(second).toBuilder().clusterUid(uid).revision(revision).build();
    }

    private static List<String> expired(int keep, long seconds, Backup... newestFirst) {
        return new ScheduledBackup(null, keep, seconds, true)
                .expired(List.of(newestFirst), newestFirst[0]).stream()
                        .map(Backup::name)
                        .toList();
    }

    private static Backup verified(int second) {
        return at(second).toBuilder().verifiedAtMs(99_000).build();
    }

    private static Backup at(int second) {
        return BackupBuilder.builder()
                .clusterUid("")
                .clusterId("")
                .controlPlanes(List.of())
                .name(Integer.toString(second))
                .kind(Backup.Kind.FULL)
                .scheduled(true)
                .caHash("ca")
                .recipients(List.of("age1operator"))
                .takenAtMs(second * 1000L)
                .build();
    }
}
