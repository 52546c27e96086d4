package dev.kubeone.steps.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FindingTimesTest {
    private static final String ADDON = "user-addons";

    @Test
    void whatIsRememberedIsReadAgain() {
        var records = Map.of("w-1/PrepareOs", new FindingRecord(5, false), "api", new FindingRecord(7, true));

        var data = FindingTimes.data(records);

        assertThat(data)
                .containsExactly(Map.entry(
                        "findings.json",
                        "{\"api\":{\"since\":7,\"notified\":true},"
                                + "\"w-1/PrepareOs\":{\"since\":5,\"notified\":false}}"));
        assertThat(FindingTimes.read(data, List.of())).isEqualTo(records);
    }

    @Test
    void whatOlderVersionsRememberedIsRead() {
        var older =
                Map.of("found.w-1..PrepareOs", "1730000000000?", "found.cp-1..odd_name", "1730000000001", ADDON, "d1");

        assertThat(FindingTimes.read(older, List.of("cp-1/odd:name")))
                .isEqualTo(Map.of(
                        "w-1/PrepareOs",
                        new FindingRecord(1_730_000_000_000L, false),
                        "cp-1/odd:name",
                        new FindingRecord(1_730_000_000_001L, true)));
        assertThat(older.keySet()).filteredOn(FindingTimes::isKey).doesNotContain(ADDON);
    }

    @Test
    void storesNothingWithoutFindingsAndDropsCorruptEntries() {
        assertThat(FindingTimes.data(Map.of())).isEmpty();
        assertThat(FindingTimes.read(Map.of("findings.json", "{"), List.of("api")))
                .isEmpty();
    }
}
