package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.JOURNAL_SIZE;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.fields.Field;

/** @param systemMaxUse Disk space that the journal may use. */
@Block("journald")
public record Journald(@Field(is = JOURNAL_SIZE, or = "5G") String systemMaxUse) {
    public static final Journald DEFAULTS = Defaults.of(Journald.class);
}
