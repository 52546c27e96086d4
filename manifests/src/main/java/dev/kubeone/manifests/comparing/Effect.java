package dev.kubeone.manifests.comparing;

/** The effect of a manifest change on a cluster, ordered from most to least severe. */
public enum Effect {
    IMPOSSIBLE("Not possible on a running cluster"),
    UPGRADE("Upgrades"),
    JOIN("Adds hosts"),
    LEAVE("Removes hosts"),
    RESTART("Restarts control plane components, one host at a time"),
    NODE("Changes nodes, one at a time"),
    MACHINES("Changes cloud machines"),
    OBJECTS("Changes objects in the cluster"),
    CLIENT("Changes nothing in the cluster");

    private final String title;

    Effect(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }
}
