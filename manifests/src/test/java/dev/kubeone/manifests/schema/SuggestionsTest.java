package dev.kubeone.manifests.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuggestionsTest {
    @ParameterizedTest
    @CsvSource({"sshPrt, sshPort, 1", "shsPort, sshPort, 1", "SSHPORT, sshPort, 0", "abc, xyz, 3", "a, '', 1"})
    void singleTypoHasDistanceOne(String typed, String meant, int distance) {
        assertThat(Suggestions.distance(typed, meant)).isEqualTo(distance);
    }

    @Test
    void theClosestIsProposedOnlyIfItIsClose() {
        List<String> words = List.of("http", "https", "noProxy");

        assertThat(Suggestions.to("htp", words)).contains("http");
        assertThat(Suggestions.to("httpss", words)).contains("https");
        assertThat(Suggestions.to("wholly-different", words)).isEmpty();
    }
}
