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
                .name(Integer.toString(second))
                .kind(Backup.Kind.FULL)
                .scheduled(true)
                .caHash("ca")
                .takenAtMs(second * 1000L)
                .build();
    }
}
