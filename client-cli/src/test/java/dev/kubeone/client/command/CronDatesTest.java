package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CronDatesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 3 31 2 *",
                "0 3 30,31 feb *",
                "0 3 31 2-6/2 *",
                "0 3 31 April,NOV *",
                "0 0 3 30 2 * *",
                "CRON_TZ=UTC 0 3 30-31 2 *"
            })
    void aDayThatNoneOfTheMonthsHasIsFound(String expression) {
        assertThat(CronDates.exist(expression)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 3 * * *",
                "0 3 29 2 *",
                "0 3 31 2-3 *",
                "0 3 31 2/2 *",
                "0 3 31,1 2 *",
                "31 2 */31 2 *",
                "@daily",
                "0 3 99 0 *",
                ""
            })
    void everythingElseIsLeftToTheServer(String expression) {
        assertThat(CronDates.exist(expression)).isTrue();
    }
}
