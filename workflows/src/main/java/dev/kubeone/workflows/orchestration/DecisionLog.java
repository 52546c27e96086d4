package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.run.Decision;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The operator decisions on a run and the state that results from them. */
final class DecisionLog {
    private final List<Decision> all = new ArrayList<>();
    private final Set<String> approvedParts = new LinkedHashSet<>();
    private String approvedHash = "";
    private long pausedSinceMs;
    private long cancelSinceMs;
    private boolean cancelRequested;

    void restore(List<Decision> taken, List<String> approved, long paused) {
        all.addAll(taken);
        approvedParts.addAll(approved);
        pausedSinceMs = paused;
    }

    /** Returns the titles of the individually approved stages. */
    List<String> approvedParts() {
        return List.copyOf(approvedParts);
    }

    void add(String who, String what, String about) {
        all.add(new Decision(RunRecord.now(), who, what, about));
    }

    List<Decision> all() {
        return all;
    }

    /** Returns the latest decision of a kind, such as "pause". */
    Optional<Decision> last(String what) {
        return all.stream().filter(decision -> decision.what().equals(what)).reduce((first, last) -> last);
    }

    void approvePlan(String hash) {
        approvedHash = hash;
    }

    /** Returns the hash of the most recently approved plan, or "". */
    String approvedHash() {
        return approvedHash;
    }

    /** @param part the title of a stage */
    void approvePart(String part) {
        approvedParts.add(part);
    }

    boolean approved(Stage part) {
        return approvedParts.contains(part.title());
    }

    void pause() {
        pausedSinceMs = RunRecord.now();
    }

    void resume() {
        pausedSinceMs = 0;
    }

    boolean paused() {
        return pausedSinceMs > 0;
    }

    /** Epoch milliseconds, or 0. */
    long pausedSinceMs() {
        return pausedSinceMs;
    }

    void cancel() {
        cancelRequested = true;
        cancelSinceMs = RunRecord.now();
    }

    boolean cancelRequested() {
        return cancelRequested;
    }

    /** Epoch milliseconds, or 0. */
    long cancelSinceMs() {
        return cancelSinceMs;
    }
}
