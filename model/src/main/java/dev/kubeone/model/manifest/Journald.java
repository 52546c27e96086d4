package dev.kubeone.model.manifest;

/** @param systemMaxUse the disk space for the journal, such as {@code 5G} */
public record Journald(String systemMaxUse) {
    public static final Journald DEFAULTS = new Journald("5G");
}
