package dev.kubeone.model.fleet;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What keeps clusters of a rollout from starting or from progressing.
 *
 * @param holds by cluster; one that nothing holds up is absent
 */
public record Survey(Map<String, Hold> holds) {
    public Survey {
        holds = Collections.unmodifiableMap(new TreeMap<>(holds));
    }

    /** @param text what the cluster is waiting for */
    public record Hold(Kind kind, String text) {}

    public enum Kind {
        OFFLINE,
        /** By a run that this rollout has not started. */
        LOCKED,
        /** A step of its run has failed. */
        PARKED,
        /** Its run awaits an approval, or is paused. */
        OPERATOR,
        /** Its run awaits a maintenance window. */
        WINDOW
    }

    /**
     * @param sites the site of each cluster to survey
     * @param known the previous result for these clusters
     * @param untilChanged whether to wait for a different result
     */
    public record Request(Map<String, String> sites, Survey known, boolean untilChanged) {
        public Request {
            sites = Collections.unmodifiableMap(new TreeMap<>(sites));
        }
    }

    /** Describes a site without a worker, or the lack of a worker without a site for "". */
    public static String offline(String site) {
        return site.isEmpty() ? "no worker is running" : "site " + site + " is offline";
    }
}
