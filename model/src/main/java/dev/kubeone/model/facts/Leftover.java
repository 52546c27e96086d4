package dev.kubeone.model.facts;

/**
 * An object in the cluster that the manifest no longer contains, and what pruning does with it.
 *
 * @param owner the addon or component, the Helm release as {@code namespace/name}, or "" if an earlier run kept the object
 * @param object {@code Kind/name} or {@code Kind/namespace/name}, as in {@code addons.deleteData}
 * @param contents the user data that depends on the object, such as "3 Pump objects"; "" if there is none
 */
public record Leftover(String owner, String object, Fate fate, String contents) {

    /** What pruning does with an object. */
    public enum Fate {
        DELETED,
        /** It has user data, or that could not be ruled out. */
        KEPT,
        /** A Helm release contains it, so it only leaves its addon. */
        LEFT_TO_RELEASE
    }

    /** Whether its owner is a Helm release. */
    public boolean ofRelease() {
        return owner.contains("/");
    }

    /** The name shown in plans, such as "PersistentVolumeClaim shop/data". */
    public String title() {
        return object.replaceFirst("/", " ");
    }

    /** "Namespace shop with 2 other objects (2 ConfigMap)". */
    public String titleWithContents() {
        return contents.isEmpty() ? title() : title() + " with " + contents;
    }
}
