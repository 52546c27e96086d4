package dev.kubeone.model.fields;

import dev.kubeone.catalog.os.BundleSystem;
import dev.kubeone.sealing.age.AgeKey;
import java.time.ZoneId;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Validators for string values. An empty string represents an absent field and is never validated. */
public enum TextCheck {
    ANY("string", "a string", "", value -> true),
    ANNOTATION("string", "a string", "", value -> true),
    CLUSTER_NAME("name", "a lowercase DNS name (letters, digits, - and .)", "", NameSyntax::dnsSubdomain),
    HOSTNAME("hostname", "a lowercase DNS name (letters, digits, - and .)", "", NameSyntax::dnsSubdomain),
    ADDRESS(
            "address",
            "an IP address or a DNS name",
            "Do not include a scheme, port, prefix length, leading zeros or a trailing dot",
            NameSyntax::address),
    IPV4_ADDRESS("IPv4 address", "an IPv4 address", "Do not include a prefix length or a port", NameSyntax::ipv4),
    IPV6_ADDRESS("IPv6 address", "an IPv6 address", "", NameSyntax::ipv6),
    CERTIFICATE_NAME(
            "address", "an IP address or a DNS name, which may begin with *.", "", NameSyntax::certificateName),
    USER_NAME("user", "a username", "", "[A-Za-z_][A-Za-z0-9_.@\\\\-]{0,254}\\$?"),
    HOST_KEY(
            "public key",
            "an SSH public host key",
            "Use the output of ssh-keyscan without the leading hostname",
            HostKeyText::wellFormed),
    AGENT_SOCKET(
            "socket", "env:NAME or the absolute path of an SSH agent's socket", "", "env:[A-Za-z_][A-Za-z0-9_]*|/.+"),
    LABEL_KEY("label", "a label key such as example.com/zone", "", NameSyntax::qualifiedOrRemoval),
    TAINT_KEY("taint", "a taint key such as example.com/dedicated", "", NameSyntax::qualified),
    LABEL_VALUE("label value", "a label value (at most 63 letters, digits, -, _ and .)", "", NameSyntax::labelValue),
    RESERVED_RESOURCE("resource", "cpu, memory, ephemeral-storage or pid", "", "cpu|memory|ephemeral-storage|pid"),
    EVICTION_SIGNAL(
            "signal",
            "an eviction signal such as memory.available",
            "",
            "(memory|allocatableMemory|pid)\\.available|(node|image|container)fs\\.(available|inodesFree)"),
    QUANTITY(
            "quantity",
            "a quantity such as 200m or 512Mi",
            "",
            "[0-9]{1,18}(\\.[0-9]{1,9})?([numkMGTPE]|[KMGTPE]i|[eE][-+]?[0-9]{1,2})?"),
    EVICTION_THRESHOLD(
            "threshold",
            "a quantity or percentage such as 100Mi or 5%",
            "",
            value -> QUANTITY.holds(value) || value.matches("(100|[0-9]{1,2})(\\.[0-9]{1,9})?%")),
    DURATION("duration", "a duration such as 30s, 2m or 1h30m", "", DurationText::validInGo),
    VERSION("version", "a version such as 1.34.4", "", VersionText::wellFormed),
    CIDR("network", "an IPv4 network such as 10.244.0.0/16", "", NameSyntax::ipv4Network),
    ANY_CIDR("network", "a network such as 10.0.0.0/8", "", NameSyntax::network),
    DOMAIN("domain", "a lowercase DNS name", "", NameSyntax::dnsSubdomain),
    NODE_PORT_RANGE("port range", "a port range such as 30000-32767", "", NameSyntax::portRange),
    URL("URL", "an http:// or https:// URL without credentials", "", Urls::http),
    PROXY_URL(
            "URL",
            "a proxy URL such as http://proxy.example.com:3128, without credentials",
            "Put a login into proxy.username and proxy.password",
            Urls::proxy),
    NO_PROXY(
            "string",
            "names, addresses and networks, separated by commas",
            "",
            value -> value.strip().replaceAll("\\s*,\\s*", ",").matches("[\\w.*:/,\\[\\]-]*")),
    MIRROR("URL", "a mirror URL or host", "", Urls::mirror),
    REGISTRY("registry", "a registry as host[:port][/path]", "Omit https://", Urls::registry),
    REGISTRY_KEY("registry", "a registry host[:port] or *", "Use * to match all other registries", Urls::registryKey),
    IMAGE("image", "an image such as registry.k8s.io/pause:3.10", "", Urls::image),
    CIDR6("network", "an IPv6 network such as fd01::/48", "", NameSyntax::ipv6Network),
    IP_ADDRESS("address", "an IP address", "", NameSyntax::ipAddress),
    LABEL_NAME("name", "a name (at most 63 lowercase letters, digits and -)", "", NameSyntax::dnsLabel),
    KIND("kind", "a kind such as KubeadmConfigTemplate", "", "[A-Z][A-Za-z0-9]{0,62}"),
    NAMESPACE("namespace", "a namespace name (at most 63 lowercase letters, digits and -)", "", NameSyntax::dnsLabel),
    RELEASE_NAME(
            "name", "a Helm release name (at most 53 lowercase letters, digits, - and .)", "", NameSyntax::release),
    DATA_OBJECT(
            "object",
            "KIND/NAMESPACE/NAME, or KIND/NAME for a kind without a namespace",
            "Copy it from the warning in the plan",
            value -> value.matches(
                    "(?!(PersistentVolumeClaim|(CustomResourceDefinition|Namespace|PersistentVolume)/[^/]+)/[^/]+$)"
                            + "[A-Z][A-Za-z0-9]*(/[a-z0-9-]+)?/[a-z0-9.-]+")),
    METADATA_KEY("key", "a label or annotation key such as example.com/zone", "", NameSyntax::qualified),
    FLAG("flag", "a flag name without leading dashes, such as v", "", "[a-z0-9][a-z0-9-]{0,99}"),
    FEATURE_GATE("feature gate", "a feature gate name such as SidecarContainers", "", "[A-Z][A-Za-z0-9]{0,99}"),
    PARAMETER("name", "a parameter name (letters, digits, _ and -)", "", "[A-Za-z_][A-Za-z0-9_-]{0,99}"),
    SSH_KEY("public key", "an SSH public key", "Use the contents of the .pub file", NameSyntax::sshKey),
    AGE_RECIPIENT("public key", "an age public key", "Use the output of age-keygen -y KEY_FILE", AgeKey::isRecipient),
    CIPHER_SUITE(
            "cipher suite",
            "a TLS cipher suite supported by Kubernetes, such as TLS_AES_128_GCM_SHA256",
            "Use the IANA name",
            CipherSuites::known),
    CERTIFICATES(
            "PEM certificates",
            "one or more PEM-encoded certificates",
            "Each certificate starts with -----BEGIN CERTIFICATE-----",
            PemCertificates::pem),
    ABSOLUTE_PATH("path", "an absolute path", "", NameSyntax::absolutePath),
    CLAIM("claim", "a claim=value pair such as department=ops", "", "(?s)[^=]+=.+"),
    SIGNING_ALGORITHMS(
            "algorithms",
            "a comma-separated list of RS256, RS384, RS512, ES256, ES384, ES512, PS256, PS384 or PS512",
            "",
            "[REP]S(256|384|512)(,[REP]S(256|384|512)){0,8}"),
    HTTPS_URL("URL", "an https:// URL without credentials", "", Urls::https),
    CHART_URL("URL", "an https://, http:// or oci:// chart URL without credentials", "", Urls::chart),
    HOSTS(
            "number or percentage",
            "a positive number of hosts, or a percentage such as 25%",
            "",
            value -> Limit.wellFormed(value) && Limit.parse(value).number() > 0),
    CLUSTERS_OR_NONE("number or percentage", "a number of clusters, or a percentage such as 5%", "", Limit::wellFormed),
    SPAN(
            "duration",
            "a duration such as 30m, 12h or 7d",
            "",
            value -> DurationText.parse(value).isPresent()),
    HOSTS_OR_NONE("number or percentage", "a number of hosts, or a percentage such as 5%", "", Limit::wellFormed),
    TIME_OF_DAY("time", "a time of day such as 22:00", "Quote the value", "([01][0-9]|2[0-3]):[0-5][0-9]"),
    TIME_ZONE(
            "time zone",
            "UTC or a time zone such as Europe/Berlin",
            "",
            value -> ZoneId.getAvailableZoneIds().contains(value)),
    BUDGET("budget", "NAMESPACE/NAME, in which * matches any text", "", "[a-z0-9*-]+/[a-z0-9*.-]+"),
    VARIABLE("name", "a variable name (letters, digits and _)", "", "[A-Za-z_]\\w*"),
    FILE_MODE("mode", "an octal mode such as 0644", "", "0?[0-7]{3}"),
    JOURNAL_SIZE("size", "a size such as 500M or 5G", "", "[1-9][0-9]*[KMGTPE]?"),
    DIGEST(
            "digest",
            "sha256: followed by 64 hexadecimal digits",
            "Copy it from the output of bundle create or bundle list",
            "sha256:[0-9a-f]{64}"),
    SYSTEM(
            "system",
            "an operating system such as debian-bookworm, ubuntu-noble or rocky-9",
            "Use the code name for Debian and Ubuntu, and the major version for others",
            value -> BundleSystem.parse(value).isPresent()),
    PACKAGE_VERSION("version", "a version or version prefix such as 2.2", "", "[0-9][A-Za-z0-9.+~:-]{0,60}");

    private final String label;
    private final String expects;
    private final String hint;

    @SuppressWarnings("ImmutableEnumChecker") // a function without state
    private final Predicate<String> test;

    TextCheck(String label, String expects, String hint, String pattern) {
        this(label, expects, hint, Pattern.compile(pattern).asMatchPredicate());
    }

    TextCheck(String label, String expects, String hint, Predicate<String> test) {
        this.label = label;
        this.expects = expects;
        this.hint = hint;
        this.test = test;
    }

    /** A short type name for the reference. */
    public String label() {
        return label;
    }

    /** The phrase that follows "expected" in messages. */
    public String expects() {
        return expects;
    }

    /** A suggested fix for an invalid value, or "". */
    public String hint() {
        return hint;
    }

    public boolean holds(String value) {
        return test.test(value);
    }

    /** Whether a text may contain line breaks and tabs. Such a text must never become part of a command or a file. */
    public boolean allowsLines() {
        return this == ANNOTATION;
    }
}
