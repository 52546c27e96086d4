package dev.kubeone.client.follow;

import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.run.RunSnapshot;
import dev.kubeone.model.run.RunStatus;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The JSON and YAML form of a run snapshot.
 *
 * @param percent the share of finished steps, 0 to 100
 * @param link the URL of the run in the Web UI, or ""
 * @param silence why {@code run} is missing, or ""
 * @param run the status reported by the run, or null
 * @param server the server's description of the run, or null if the run responded
 * @param secondsLeft the remaining time estimated from earlier runs, or null if unknown or not requested
 */
public record RunDocument(
        String cluster,
        int percent,
        String link,
        String silence,
        @Nullable RunStatus run,
        @Nullable RunDescription server,
        @Nullable Long secondsLeft) {

    public static RunDocument of(String cluster, RunSnapshot snapshot, String link) {
        return new RunDocument(
                cluster,
                snapshot.status().map(RunStatus::percent).orElse(0),
                link,
                snapshot.silence(),
                snapshot.answer(),
                snapshot.server(),
                null);
    }

    public RunDocument leaving(OptionalLong millis) {
        var seconds = millis.isEmpty() ? null : Long.valueOf(Math.round(millis.getAsLong() / 1000.0));
        return new RunDocument(cluster, percent, link, silence, run, server, seconds);
    }
}
