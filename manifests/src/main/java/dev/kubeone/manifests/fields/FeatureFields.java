package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.number;
import static dev.kubeone.manifests.fields.Kinds.secret;
import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.NumberCheck;
import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.FeaturesBuilder;

/** Fields of {@link Features}. */
final class FeatureFields {

    static final Field<Integer> REPLICAS = number("replicas", NumberCheck.COUNT, "Number of CoreDNS replicas.")
            .or(2)
            .like("3");
    static final Field<Boolean> DISRUPTION_BUDGET = Field.of(
                    "deployPodDisruptionBudget",
                    Kinds.SWITCH,
                    "Deploy a PodDisruptionBudget that keeps one replica running during drains.")
            .or(true);
    static final Field<String> IMAGE_REPOSITORY = text(
                    "imageRepository", TextCheck.REGISTRY, "Overrides the image repository for CoreDNS only.")
            .like("registry.example.com/coredns");
    static final Field<Features.CoreDns> CORE_DNS = Field.of(
            "coreDNS",
            Kinds.shape(
                    "CoreDNS",
                    v -> new Features.CoreDns(v.get(REPLICAS), v.get(DISRUPTION_BUDGET), v.get(IMAGE_REPOSITORY)),
                    REPLICAS,
                    DISRUPTION_BUDGET,
                    IMAGE_REPOSITORY),
            "Cluster DNS settings.");

    static final Field<Features.Toggle> ALWAYS_PULL =
            toggle("alwaysPullImages", "Pull images, and verify pull permissions, every time a pod starts.");

    static final Field<String> CONFIG_FILE = text(
                    "configFilePath",
                    TextCheck.ANY,
                    "Path to the admission plugin's configuration file, relative to the manifest.")
            .like("./admission.yaml");
    static final Field<Features.AdmissionFile> ADMISSION_FILE = Field.of(
            "config",
            Kinds.shape("admission file", v -> new Features.AdmissionFile(v.get(CONFIG_FILE)), CONFIG_FILE),
            "Admission plugin configuration.");
    static final Field<Boolean> ENABLE = flag("enable", "Enable the feature.");
    static final Field<Features.EventRateLimit> EVENT_RATE_LIMIT = Field.of(
            "eventRateLimit",
            Kinds.shape(
                    "event rate limit",
                    v -> new Features.EventRateLimit(v.get(ENABLE), v.get(ADMISSION_FILE)),
                    ENABLE,
                    ADMISSION_FILE),
            "Limit the rate of events that the API server accepts.");
    static final Field<Features.PodNodeSelector> POD_NODE_SELECTOR = Field.of(
            "podNodeSelector",
            Kinds.shape(
                    "pod node selector",
                    v -> new Features.PodNodeSelector(v.get(ENABLE), v.get(ADMISSION_FILE)),
                    ENABLE,
                    ADMISSION_FILE),
            "Add node selectors to pods based on their namespace.");
    static final Field<Features.Toggle> DYNAMIC_AUDIT = toggle("dynamicAuditLog", "Removed in Kubernetes 1.19.");

    static final Field<Boolean> METRICS_ENABLE = flag("enable", "Deploy metrics-server. True if the block is omitted.");
    static final Field<Features.MetricsServer> METRICS_SERVER = Field.of(
                    "metricsServer",
                    Kinds.shape(
                            "metrics-server", v -> new Features.MetricsServer(v.get(METRICS_ENABLE)), METRICS_ENABLE),
                    "Resource metrics for nodes and pods.")
            .or(new Features.MetricsServer(true), "`{enable: true}`");

    static final Field<Boolean> ENCRYPT = Field.of(
                    "enable", Kinds.SWITCH, "Encrypt Secrets. `false` decrypts those of an existing cluster.")
            .orNull()
            .orDerived("`true` for a new cluster; an existing one keeps what it has");
    static final Field<String> CUSTOM_ENCRYPTION = secret(
                    "customEncryptionConfiguration",
                    "Reference to a custom EncryptionConfiguration, which contains keys.")
            .orDerived("generated with a random key")
            .like("file:/etc/kubeone/encryption.yaml");
    static final Field<Features.EncryptionProviders> ENCRYPTION = Field.of(
            "encryptionProviders",
            Kinds.shape(
                    "encryption at rest",
                    v -> Features.EncryptionProviders.of(v.get(ENCRYPT), v.get(CUSTOM_ENCRYPTION)),
                    ENCRYPT,
                    CUSTOM_ENCRYPTION),
            "Encrypt Secrets at rest in etcd.");

    static final Field<Boolean> NODE_LOCAL_DEPLOY = flag("deploy", "Deploy the DNS cache.");
    static final Field<Features.NodeLocalDns> NODE_LOCAL_DNS = Field.of(
                    "nodeLocalDNS",
                    Kinds.shape(
                            "node-local DNS",
                            v -> Features.NodeLocalDns.of(v.get(NODE_LOCAL_DEPLOY)),
                            NODE_LOCAL_DEPLOY),
                    "DNS cache on each node.")
            .or(
                    Features.NodeLocalDns.UNSET,
                    "with Canal or Cilium, no cache unless the cluster has one; otherwise `{deploy: true}`");

    static final Field<Features.StaticAuditLog> STATIC_AUDIT =
            Field.of("staticAuditLog", AuditFields.SHAPE, "Audit logging of API server requests.");
    static final Field<Features.OpenIdConnect> OPENID =
            Field.of("openidConnect", OpenIdFields.SHAPE, "Authenticate users with an OpenID Connect provider.");

    static final Field<Features.PodSecurity> POD_SECURITY = Field.of(
            "podSecurity", PodSecurityFields.SHAPE, "Pod Security levels for namespaces without Pod Security labels.");

    static final Field<String> AUTHENTICATION_FILE = text(
                    "configFilePath",
                    TextCheck.ANY,
                    "Path to an AuthenticationConfiguration, relative to the manifest.")
            .like("authentication.yaml");
    static final Field<Features.AuthenticationConfiguration> AUTHENTICATION = Field.of(
            "authenticationConfiguration",
            Kinds.shape(
                    "authentication configuration",
                    v -> new Features.AuthenticationConfiguration(v.get(ENABLE), v.get(AUTHENTICATION_FILE)),
                    ENABLE,
                    AUTHENTICATION_FILE),
            "Authenticate users with a structured authentication configuration.");

    static final Field<Features.Toggle> CIS_HARDENING = toggle(
            "cisHardening",
            "Apply the CIS Kubernetes Benchmark: an audit log of at least 30 days and 10 files of 100 MB, one-hour"
                    + " service account tokens, and an owner for etcd's data directory.");

    static final Shape<Features> SHAPE = Kinds.shape(
            "features",
            v -> FeaturesBuilder.builder()
                    .coreDNS(v.get(CORE_DNS))
                    .alwaysPullImages(v.get(ALWAYS_PULL))
                    .eventRateLimit(v.get(EVENT_RATE_LIMIT))
                    .podNodeSelector(v.get(POD_NODE_SELECTOR))
                    .staticAuditLog(v.get(STATIC_AUDIT))
                    .dynamicAuditLog(v.get(DYNAMIC_AUDIT))
                    .metricsServer(v.get(METRICS_SERVER))
                    .openidConnect(v.get(OPENID))
                    .encryptionProviders(v.get(ENCRYPTION))
                    .podSecurity(v.get(POD_SECURITY))
                    .nodeLocalDNS(v.get(NODE_LOCAL_DNS))
                    .authenticationConfiguration(v.get(AUTHENTICATION))
                    .cisHardening(v.get(CIS_HARDENING))
                    .build(),
            CORE_DNS,
            ALWAYS_PULL,
            EVENT_RATE_LIMIT,
            POD_NODE_SELECTOR,
            STATIC_AUDIT,
            DYNAMIC_AUDIT,
            METRICS_SERVER,
            OPENID,
            ENCRYPTION,
            POD_SECURITY,
            NODE_LOCAL_DNS,
            AUTHENTICATION,
            CIS_HARDENING);

    private static Field<Features.Toggle> toggle(String name, String meaning) {
        Field<Boolean> enable = flag("enable", "Enable the feature.");
        return Field.of(name, Kinds.shape(name, v -> new Features.Toggle(v.get(enable)), enable), meaning);
    }

    private FeatureFields() {}
}
