package dev.kubeone.steps.plan;

/** The role of a host in the cluster. */
public enum NodeRole {
    CONTROL_PLANE("control-plane"),
    WORKER("worker");

    private final String word;

    NodeRole(String word) {
        this.word = word;
    }

    /** Returns the name used in step inputs. */
    public String word() {
        return word;
    }
}
