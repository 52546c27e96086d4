package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.texts;

import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Choice;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.Features.PodSecurity;
import java.util.List;

/** Fields of {@link PodSecurity}. */
final class PodSecurityFields {

    static final Field<String> ENFORCE = level("enforce", "Reject pods that violate this level.");
    static final Field<String> AUDIT = level("audit", "Record pods that violate this level in the audit log.");
    static final Field<String> WARN = level("warn", "Return a warning for pods that violate this level.");
    static final Field<List<String>> NAMESPACES = texts(
                    "namespaces",
                    TextCheck.NAMESPACE,
                    "Exempt namespaces, in addition to `kube-system` and the namespaces of built-in components.")
            .like("[monitoring]");
    static final Field<List<String>> USERNAMES =
            texts("usernames", TextCheck.ANY, "Exempt users.").like("[\"system:serviceaccount:ci:builder\"]");
    static final Field<List<String>> RUNTIME_CLASSES =
            texts("runtimeClasses", TextCheck.DOMAIN, "Exempt runtime classes.").like("[kata]");
    static final Field<Features.Exemptions> EXEMPTIONS = Field.of(
            "exemptions",
            Kinds.shape(
                    "exemptions",
                    v -> new Features.Exemptions(v.get(NAMESPACES), v.get(USERNAMES), v.get(RUNTIME_CLASSES)),
                    NAMESPACES,
                    USERNAMES,
                    RUNTIME_CLASSES),
            "Exemptions from Pod Security admission.");
    static final Shape<PodSecurity> SHAPE = Kinds.shape(
            "pod security",
            v -> new PodSecurity(v.get(ENFORCE), v.get(AUDIT), v.get(WARN), v.get(EXEMPTIONS)),
            ENFORCE,
            AUDIT,
            WARN,
            EXEMPTIONS);

    private static Field<String> level(String name, String meaning) {
        return Field.of(name, new Choice(List.of(PodSecurity.PRIVILEGED, "baseline", "restricted")), meaning)
                .or(PodSecurity.PRIVILEGED)
                .like("baseline");
    }

    private PodSecurityFields() {}
}
