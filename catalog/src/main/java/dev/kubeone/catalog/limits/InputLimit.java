package dev.kubeone.catalog.limits;

import java.util.Locale;

/** The limits on what users write. The reference's table is generated from them. */
public enum InputLimit {
    MANIFEST(3_000_000, "bytes", "A manifest"),
    LINE(100_000, "characters", "A line of a manifest, a fleet file or a credentials file"),
    MANIFEST_VALUES(300_000, "values", "A manifest, with its aliases expanded"),
    LIST(10_000, "items", "A list in a manifest"),
    ALIAS_TEXT(8_000_000, "characters", "The text that aliases add to a YAML file"),
    TERRAFORM_OUTPUT(64_000_000, "bytes", "Terraform's output or state"),
    TERRAFORM_VALUES(50_000, "values", "One Terraform output"),
    CREDENTIALS(1_000_000, "bytes", "A credentials file"),
    FLEET(1_000_000, "bytes", "A fleet file"),
    FLEET_CLUSTERS(200, "clusters", "A fleet"),
    HOST_FILE(96_000, "bytes", "A file that is written to hosts, or named by `beside:`"),
    REFERENCED_FILE(8_000_000, "bytes", "A file that `file:` names"),
    DIRECTORY(32_000_000, "bytes", "The addons directory, or a local chart's"),
    DIRECTORY_FILES(2_000, "files", "The addons directory, or a local chart's"),
    LOOP_ITERATIONS(
            100_000, "iterations", "All `range` loops of an addon's file or named template, and one `until` or `seq`"),
    RENDERED(32_000_000, "characters", "An addon's file after rendering"),
    DOCUMENT_VALUES(500_000, "values", "A document of an addon or a values file, with its aliases expanded"),
    HELM_VALUES(8_000_000, "bytes", "A Helm values file"),
    CHART_ARCHIVE(8_000_000, "bytes", "A local chart archive"),
    CHART_DOWNLOAD(200_000_000, "bytes", "A downloaded chart or repository index"),
    PACKED(36_000_000, "bytes", "All files that a manifest references, packed");

    private final int most;
    private final String unit;
    private final String subject;

    InputLimit(int most, String unit, String subject) {
        this.most = most;
        this.unit = unit;
        this.subject = subject;
    }

    public int most() {
        return most;
    }

    /** What is limited, in Markdown. */
    public String subject() {
        return subject;
    }

    /** Such as "3 MB" or "2,000 files". */
    public String text() {
        if (!unit.equals("bytes")) {
            return String.format(Locale.ROOT, "%,d %s", most, unit);
        }
        return most < 1_000_000 ? most / 1000 + " kB" : most / 1_000_000 + " MB";
    }
}
