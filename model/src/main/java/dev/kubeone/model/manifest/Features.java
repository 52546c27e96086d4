package dev.kubeone.model.manifest;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Optional cluster features. */
@RecordBuilder
public record Features(
        CoreDns coreDNS,
        Toggle alwaysPullImages,
        EventRateLimit eventRateLimit,
        PodNodeSelector podNodeSelector,
        StaticAuditLog staticAuditLog,
        Toggle dynamicAuditLog,
        MetricsServer metricsServer,
        OpenIdConnect openidConnect,
        EncryptionProviders encryptionProviders,
        PodSecurity podSecurity,
        NodeLocalDns nodeLocalDNS,
        AuthenticationConfiguration authenticationConfiguration,
        Toggle cisHardening) {
    public Features {
        // Manifests in histories of older versions have only metrics-server.
        coreDNS = coreDNS == null ? CoreDns.DEFAULTS : coreDNS;
        alwaysPullImages = alwaysPullImages == null ? Toggle.OFF : alwaysPullImages;
        eventRateLimit = eventRateLimit == null ? EventRateLimit.OFF : eventRateLimit;
        podNodeSelector = podNodeSelector == null ? PodNodeSelector.OFF : podNodeSelector;
        staticAuditLog = staticAuditLog == null ? StaticAuditLog.OFF : staticAuditLog;
        dynamicAuditLog = dynamicAuditLog == null ? Toggle.OFF : dynamicAuditLog;
        metricsServer = metricsServer == null ? new MetricsServer(true) : metricsServer;
        openidConnect = openidConnect == null ? OpenIdConnect.OFF : openidConnect;
        encryptionProviders = encryptionProviders == null ? EncryptionProviders.UNSET : encryptionProviders;
        podSecurity = podSecurity == null ? PodSecurity.OFF : podSecurity;
        nodeLocalDNS = nodeLocalDNS == null ? NodeLocalDns.UNSET : nodeLocalDNS;
        authenticationConfiguration =
                authenticationConfiguration == null ? AuthenticationConfiguration.OFF : authenticationConfiguration;
        cisHardening = cisHardening == null ? Toggle.OFF : cisHardening;
    }

    public FeaturesBuilder toBuilder() {
        return FeaturesBuilder.builder(this);
    }

    /**
     * Returns the form that digests cover, in which the fields that keep what a cluster has count as unset if they have the value that
     * older releases stored for that. Applying the unset form after the explicit one changes nothing.
     */
    public Features withoutExplicitDefaults() {
        return toBuilder()
                .encryptionProviders(new EncryptionProviders(
                        encryptionProviders.enable(), encryptionProviders.customEncryptionConfiguration(), false))
                .nodeLocalDNS(new NodeLocalDns(nodeLocalDNS.deploy(), false))
                .build();
    }

    /** A feature that has no settings other than {@code enable}. */
    public record Toggle(boolean enable) {
        static final Toggle OFF = new Toggle(false);
    }

    /**
     * Cluster DNS settings.
     *
     * @param imageRepository overrides the image repository for CoreDNS, or ""
     */
    public record CoreDns(int replicas, boolean deployPodDisruptionBudget, String imageRepository) {
        static final CoreDns DEFAULTS = new CoreDns(2, true, "");
    }

    /** Whether metrics-server is deployed. */
    public record MetricsServer(boolean enable) {}

    /**
     * Whether a DNS cache runs on each node.
     *
     * @param explicit whether the manifest has {@code deploy: true}; an unset field is stored as true without this
     */
    public record NodeLocalDns(
            boolean deploy,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean explicit) {
        public static final NodeLocalDns UNSET = new NodeLocalDns(true, false);

        public static NodeLocalDns of(boolean deploy) {
            return new NodeLocalDns(deploy, deploy);
        }
    }

    /**
     * Pod Security levels for namespaces without Pod Security labels: {@code privileged}, {@code baseline} or {@code
     * restricted}.
     *
     * @param enforce violating pods are rejected
     * @param audit violations are recorded in the audit log
     * @param warn violations produce a warning for the client
     */
    public record PodSecurity(String enforce, String audit, String warn, Exemptions exemptions) {
        /** The unrestricted level, which is the Kubernetes default. */
        public static final String PRIVILEGED = "privileged";

        static final PodSecurity OFF = new PodSecurity(PRIVILEGED, PRIVILEGED, PRIVILEGED, Exemptions.NONE);

        /** Returns whether any level is stricter than {@code privileged}. */
        public boolean restricts() {
            return !List.of(enforce, audit, warn).stream().allMatch(PRIVILEGED::equals);
        }
    }

    /** Exemptions from Pod Security admission by namespace, user or runtime class. */
    public record Exemptions(List<String> namespaces, List<String> usernames, List<String> runtimeClasses) {
        static final Exemptions NONE = new Exemptions(List.of(), List.of(), List.of());

        public Exemptions {
            namespaces = List.copyOf(namespaces);
            usernames = List.copyOf(usernames);
            runtimeClasses = List.copyOf(runtimeClasses);
        }
    }

    /** The EventRateLimit admission plugin. */
    public record EventRateLimit(boolean enable, AdmissionFile config) {
        static final EventRateLimit OFF = new EventRateLimit(false, AdmissionFile.NONE);
    }

    /** The PodNodeSelector admission plugin. */
    public record PodNodeSelector(boolean enable, AdmissionFile config) {
        static final PodNodeSelector OFF = new PodNodeSelector(false, AdmissionFile.NONE);
    }

    /** The path of an admission plugin's configuration file relative to the manifest, or "". */
    public record AdmissionFile(String configFilePath) {
        static final AdmissionFile NONE = new AdmissionFile("");
    }

    /** Audit logging of API server requests. */
    public record StaticAuditLog(boolean enable, AuditLogConfig config) {
        static final StaticAuditLog OFF = new StaticAuditLog(false, AuditLogConfig.DEFAULTS);
    }

    /**
     * @param policyFilePath an audit policy relative to the manifest, or "" for the built-in policy
     * @param logMaxAge in days
     * @param logMaxBackup the number of files
     * @param logMaxSize in megabytes
     */
    public record AuditLogConfig(
            String policyFilePath, String logPath, int logMaxAge, int logMaxBackup, int logMaxSize) {
        static final AuditLogConfig DEFAULTS = new AuditLogConfig("", "/var/log/kubernetes/audit.log", 30, 3, 100);
    }

    /** Authentication with an OpenID Connect provider. */
    public record OpenIdConnect(boolean enable, OpenIdConnectConfig config) {
        static final OpenIdConnect OFF = new OpenIdConnect(false, OpenIdConnectConfig.DEFAULTS);
    }

    /** The API server's {@code --oidc-…} flags; {@code -} as a prefix means none. */
    public record OpenIdConnectConfig(
            String issuerUrl,
            String clientId,
            String usernameClaim,
            String usernamePrefix,
            String groupsClaim,
            String groupsPrefix,
            String requiredClaim,
            String signingAlgs,
            String caFile) {
        static final OpenIdConnectConfig DEFAULTS =
                new OpenIdConnectConfig("", "kubernetes", "sub", "oidc:", "groups", "oidc:", "", "RS256", "");
    }

    /**
     * @param customEncryptionConfiguration a reference to a user-provided configuration, or ""
     * @param explicit whether the manifest has {@code enable: false}; an unset field is stored as false without this
     */
    public record EncryptionProviders(
            boolean enable,
            String customEncryptionConfiguration,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean explicit) {
        static final EncryptionProviders UNSET = of(null, "");

        /** @param enable null if it is unset */
        public static EncryptionProviders of(@Nullable Boolean enable, String custom) {
            return new EncryptionProviders(Boolean.TRUE.equals(enable), custom, Boolean.FALSE.equals(enable));
        }

        public boolean unset() {
            return !enable && !explicit;
        }
    }

    /** @param configFilePath an AuthenticationConfiguration relative to the manifest, or "" */
    public record AuthenticationConfiguration(boolean enable, String configFilePath) {
        static final AuthenticationConfiguration OFF = new AuthenticationConfiguration(false, "");
    }
}
