package dev.kubeone.activities.notices;

import dev.kubeone.model.messages.RunNotice;
import dev.kubeone.model.plan.Finding;
import java.io.IOException;
import java.util.List;

/** Receives notifications about drift findings and runs. */
public interface Notices {
    /** Discards all notifications. */
    Notices NONE = new Notices() {
        @Override
        public boolean listened() {
            return false;
        }

        @Override
        public void drift(String cluster, List<Finding> found, List<String> gone) {
            // No receiver is configured.
        }

        @Override
        public void run(RunNotice notice) {
            // No receiver is configured.
        }
    };

    /** Returns whether a receiver is configured. */
    boolean listened();

    /**
     * Reports new and resolved findings.
     *
     * @param gone the IDs of resolved findings
     * @throws IOException if delivery fails; it is retried after the next observation
     */
    void drift(String cluster, List<Finding> found, List<String> gone) throws IOException;

    /**
     * Reports a run event.
     *
     * @throws IOException if delivery fails
     */
    void run(RunNotice notice) throws IOException;
}
