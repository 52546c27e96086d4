package dev.kubeone.steps.kubernetes;

import java.util.Map;

/** The record of applied objects that is stored in the cluster. {@link ClusterApi#facts()} returns it. */
public interface AppliedRecord {

    /** Records that objects with this digest were applied. */
    void add(String name, String digest);

    /** Removes the entry with this name. */
    void remove(String name);

    /** Replaces the finding records that are stored with the applied entries. */
    void rememberFindings(Map<String, String> moments);
}
