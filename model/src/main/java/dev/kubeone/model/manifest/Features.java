package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.NumberCheck.COUNT;
import static dev.kubeone.model.fields.TextCheck.ABSOLUTE_PATH;
import static dev.kubeone.model.fields.TextCheck.CLAIM;
import static dev.kubeone.model.fields.TextCheck.DOMAIN;
import static dev.kubeone.model.fields.TextCheck.HTTPS_URL;
import static dev.kubeone.model.fields.TextCheck.NAMESPACE;
import static dev.kubeone.model.fields.TextCheck.REGISTRY;
import static dev.kubeone.model.fields.TextCheck.SIGNING_ALGORITHMS;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.Field.Form;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Optional cluster features.
 *
 * @param coreDNS Cluster DNS settings.
 * @param alwaysPullImages Pull images, and verify pull permissions, every time a pod starts.
 * @param eventRateLimit Limit the rate of events that the API server accepts.
 * @param podNodeSelector Add node selectors to pods based on their namespace.
 * @param staticAuditLog Audit logging of API server requests.
 * @param dynamicAuditLog Removed in Kubernetes 1.19.
 * @param metricsServer Resource metrics for nodes and pods.
 * @param openidConnect Authenticate users with an OpenID Connect provider.
 * @param encryptionProviders Encrypt Secrets at rest in etcd.
 * @param podSecurity Pod Security levels for namespaces without Pod Security labels.
 * @param nodeLocalDNS DNS cache on each node.
 * @param authenticationConfiguration Authenticate users with a structured authentication configuration.
 * @param cisHardening Apply the CIS Kubernetes Benchmark: an audit log of at least 30 days and 10 files of 100 MB, one-hour service
 *     account tokens, and an owner for etcd's data directory.
 */
@RecordBuilder
@Block("features")
public record Features(
        CoreDns coreDNS,
        Toggle alwaysPullImages,
        EventRateLimit eventRateLimit,
        PodNodeSelector podNodeSelector,
        StaticAuditLog staticAuditLog,
        Toggle dynamicAuditLog,

        @Field(or = "{enable: true}", shown = "`{enable: true}`")
        MetricsServer metricsServer,

        OpenIdConnect openidConnect,
        EncryptionProviders encryptionProviders,
        PodSecurity podSecurity,

        @Field(
                or = "{deploy: true}",
                shown = "with Canal or Cilium, no cache unless the cluster has one; otherwise `{deploy: true}`")
        NodeLocalDns nodeLocalDNS,

        AuthenticationConfiguration authenticationConfiguration,
        Toggle cisHardening) {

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

    /**
     * A feature that has no settings other than {@code enable}.
     *
     * @param enable Enable the feature.
     */
    @Block("%s")
    public record Toggle(boolean enable) {}

    /**
     * Cluster DNS settings.
     *
     * @param replicas Number of CoreDNS replicas.
     * @param deployPodDisruptionBudget Deploy a PodDisruptionBudget that keeps one replica running during drains.
     * @param imageRepository Overrides the image repository for CoreDNS only.
     */
    @Block("CoreDNS")
    public record CoreDns(
            @Field(in = COUNT, or = "2", like = "3") int replicas,
            @Field(or = "true") boolean deployPodDisruptionBudget,

            @Field(is = REGISTRY, like = "registry.example.com/coredns")
            String imageRepository) {}

    /**
     * Whether metrics-server is deployed.
     *
     * @param enable Deploy metrics-server. True if the block is omitted.
     */
    @Block("metrics-server")
    public record MetricsServer(boolean enable) {}

    /**
     * Whether a DNS cache runs on each node.
     *
     * @param deploy Deploy the DNS cache.
     * @param explicit whether the manifest has {@code deploy: true}; an unset field is stored as true without this
     */
    @Block("node-local DNS")
    public record NodeLocalDns(
            boolean deploy,

            @Field(internal = true) @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            boolean explicit) {
        public static final NodeLocalDns UNSET = new NodeLocalDns(true, false);

        public static NodeLocalDns of(boolean deploy) {
            return new NodeLocalDns(deploy, deploy);
        }
    }

    /**
     * Pod Security levels for namespaces without Pod Security labels: {@code privileged}, {@code baseline} or {@code
     * restricted}.
     *
     * @param enforce Reject pods that violate this level.
     * @param audit Record pods that violate this level in the audit log.
     * @param warn Return a warning for pods that violate this level.
     * @param exemptions Exemptions from Pod Security admission.
     */
    @Block("pod security")
    public record PodSecurity(
            @Field(
                    oneOf = {"privileged", "baseline", "restricted"},
                    or = "privileged",
                    like = "baseline")
            String enforce,

            @Field(
                    oneOf = {"privileged", "baseline", "restricted"},
                    or = "privileged",
                    like = "baseline")
            String audit,

            @Field(
                    oneOf = {"privileged", "baseline", "restricted"},
                    or = "privileged",
                    like = "baseline")
            String warn,

            Exemptions exemptions) {
        /** The unrestricted level, which is the Kubernetes default. */
        public static final String PRIVILEGED = "privileged";

        /** Returns whether any level is stricter than {@code privileged}. */
        public boolean restricts() {
            return !List.of(enforce, audit, warn).stream().allMatch(PRIVILEGED::equals);
        }
    }

    /**
     * Exemptions from Pod Security admission by namespace, user or runtime class.
     *
     * @param namespaces Exempt namespaces, in addition to {@code kube-system} and the namespaces of built-in components.
     * @param usernames Exempt users.
     * @param runtimeClasses Exempt runtime classes.
     */
    @Block("exemptions")
    public record Exemptions(
            @Field(is = NAMESPACE, like = "[monitoring]") List<String> namespaces,

            @Field(like = "[\"system:serviceaccount:ci:builder\"]")
            List<String> usernames,

            @Field(is = DOMAIN, like = "[kata]") List<String> runtimeClasses) {

        public Exemptions {
            namespaces = List.copyOf(namespaces);
            usernames = List.copyOf(usernames);
            runtimeClasses = List.copyOf(runtimeClasses);
        }
    }

    /**
     * The EventRateLimit admission plugin.
     *
     * @param enable Enable the feature.
     * @param config Admission plugin configuration.
     */
    @Block("event rate limit")
    public record EventRateLimit(boolean enable, AdmissionFile config) {}

    /**
     * The PodNodeSelector admission plugin.
     *
     * @param enable Enable the feature.
     * @param config Admission plugin configuration.
     */
    @Block("pod node selector")
    public record PodNodeSelector(boolean enable, AdmissionFile config) {}

    /**
     * The path of an admission plugin's configuration file relative to the manifest, or "".
     *
     * @param configFilePath Path to the admission plugin's configuration file, relative to the manifest.
     */
    @Block("admission file")
    public record AdmissionFile(
            @Field(like = "./admission.yaml") String configFilePath) {}

    /**
     * Audit logging of API server requests.
     *
     * @param enable Enable audit logging.
     * @param config Audit log settings.
     */
    @Block("audit log")
    public record StaticAuditLog(boolean enable, AuditLogConfig config) {}

    /**
     * @param policyFilePath Path to an audit policy file, relative to the manifest.
     * @param logPath Path of the audit log on control plane hosts.
     * @param logMaxAge Number of days to retain rotated log files.
     * @param logMaxBackup Number of rotated log files to retain.
     * @param logMaxSize Maximum size of a log file in megabytes.
     */
    @Block("audit log settings")
    public record AuditLogConfig(
            @Field(
                    shown = "a built-in policy that logs metadata for all requests except health and lease reads",
                    like = "./audit-policy.yaml")
            String policyFilePath,

            @Field(is = ABSOLUTE_PATH, or = "/var/log/kubernetes/audit.log")
            String logPath,

            @Field(or = "30") int logMaxAge,
            @Field(or = "3") int logMaxBackup,
            @Field(or = "100") int logMaxSize) {}

    /**
     * Authentication with an OpenID Connect provider.
     *
     * @param enable Enable OpenID Connect authentication.
     * @param config OpenID Connect settings.
     */
    @Block("OpenID Connect")
    public record OpenIdConnect(boolean enable, OpenIdConnectConfig config) {}

    /**
     * The API server's {@code --oidc-…} flags; {@code -} as a prefix means none.
     *
     * @param issuerUrl URL of the OpenID Connect issuer.
     * @param clientId Client ID that tokens must be issued for.
     * @param usernameClaim Claim to use as the username.
     * @param usernamePrefix Prefix for usernames. {@code -} disables the prefix.
     * @param groupsClaim Claim that contains the user's groups.
     * @param groupsPrefix Prefix for group names. {@code -} disables the prefix.
     * @param requiredClaim Claim and value that a token must contain.
     * @param signingAlgs Accepted signing algorithms.
     * @param caFile Path to the issuer's CA certificates on the control plane hosts.
     */
    @Block("OpenID Connect settings")
    public record OpenIdConnectConfig(
            @Field(is = HTTPS_URL, like = "https://login.example.com")
            String issuerUrl,

            @Field(or = "kubernetes") String clientId,
            @Field(or = "sub") String usernameClaim,
            @Field(or = "oidc:") String usernamePrefix,
            @Field(or = "groups") String groupsClaim,
            @Field(or = "oidc:") String groupsPrefix,
            @Field(is = CLAIM, like = "department=ops") String requiredClaim,

            @Field(is = SIGNING_ALGORITHMS, or = "RS256", like = "\"RS256,ES256\"")
            String signingAlgs,

            @Field(
                    is = ABSOLUTE_PATH,
                    shown = "the CA certificates in the API server image",
                    like = "/etc/kubernetes/pki/oidc-ca.crt")
            String caFile) {}

    /**
     * @param enable Encrypt Secrets. {@code false} decrypts those of an existing cluster.
     * @param customEncryptionConfiguration Reference to a custom EncryptionConfiguration, which contains keys.
     * @param explicit whether the manifest has {@code enable: false}; an unset field is stored as false without this
     */
    @Block("encryption at rest")
    public record EncryptionProviders(
            @Field(shown = "`true` for a new cluster; an existing one keeps what it has")
            boolean enable,

            @Field(as = Form.SECRET, shown = "generated with a random key", like = "file:/etc/kubeone/encryption.yaml")
            String customEncryptionConfiguration,

            @Field(internal = true) @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            boolean explicit) {

        /** @param enable null if it is unset */
        public static EncryptionProviders of(@Nullable Boolean enable, String custom) {
            return new EncryptionProviders(Boolean.TRUE.equals(enable), custom, Boolean.FALSE.equals(enable));
        }

        public boolean unset() {
            return !enable && !explicit;
        }
    }

    /**
     * @param enable Enable the feature.
     * @param configFilePath Path to an AuthenticationConfiguration, relative to the manifest.
     */
    @Block("authentication configuration")
    public record AuthenticationConfiguration(
            boolean enable,
            @Field(like = "authentication.yaml") String configFilePath) {}
}
