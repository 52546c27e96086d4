package dev.kubeone.simulation;

import java.util.OptionalLong;

/** Supplies measured job durations that override the simulation's defaults. */
public interface JobTimes {
    /** Uses only the defaults. */
    JobTimes OF_MODELS = (job, host) -> OptionalLong.empty();

    /**
     * Returns milliseconds, or empty to use the default.
     *
     * @param host the host's display name
     */
    OptionalLong of(String job, String host);
}
