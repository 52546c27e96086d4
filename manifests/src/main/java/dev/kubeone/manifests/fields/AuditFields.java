package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.number;
import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.NumberCheck;
import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.Features;

/** Fields of {@link Features.StaticAuditLog}. */
final class AuditFields {

    static final Field<Boolean> ENABLE = flag("enable", "Enable audit logging.");
    static final Field<String> POLICY = text(
                    "policyFilePath", TextCheck.ANY, "Path to an audit policy file, relative to the manifest.")
            .orDerived("a built-in policy that logs metadata for all requests except health and lease reads")
            .like("./audit-policy.yaml");
    static final Field<String> LOG_PATH = text(
                    "logPath", TextCheck.ABSOLUTE_PATH, "Path of the audit log on control plane hosts.")
            .or("/var/log/kubernetes/audit.log");
    static final Field<Integer> MAX_AGE = number(
                    "logMaxAge", NumberCheck.POSITIVE, "Number of days to retain rotated log files.")
            .or(30);
    static final Field<Integer> MAX_BACKUP = number(
                    "logMaxBackup", NumberCheck.POSITIVE, "Number of rotated log files to retain.")
            .or(3);
    static final Field<Integer> MAX_SIZE = number(
                    "logMaxSize", NumberCheck.POSITIVE, "Maximum size of a log file in megabytes.")
            .or(100);
    static final Field<Features.AuditLogConfig> CONFIG = Field.of(
            "config",
            Kinds.shape(
                    "audit log settings",
                    v -> new Features.AuditLogConfig(
                            v.get(POLICY), v.get(LOG_PATH), v.get(MAX_AGE), v.get(MAX_BACKUP), v.get(MAX_SIZE)),
                    POLICY,
                    LOG_PATH,
                    MAX_AGE,
                    MAX_BACKUP,
                    MAX_SIZE),
            "Audit log settings.");
    static final Shape<Features.StaticAuditLog> SHAPE =
            Kinds.shape("audit log", v -> new Features.StaticAuditLog(v.get(ENABLE), v.get(CONFIG)), ENABLE, CONFIG);

    private AuditFields() {}
}
