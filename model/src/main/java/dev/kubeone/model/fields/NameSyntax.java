package dev.kubeone.model.fields;

import dev.kubeone.model.network.Cidr;
import dev.kubeone.model.network.IpAddress;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates names and addresses against DNS, Kubernetes and Unix syntax. */
final class NameSyntax {
    private static final Pattern SUBDOMAIN =
            Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?){0,126}");
    private static final Pattern NUMBERS = Pattern.compile("[0-9.]+");
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?");

    private static final Pattern DNS_LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

    private static final Pattern SSH_KEY =
            Pattern.compile("(ssh|ecdsa|sk-ssh|sk-ecdsa)-[a-z0-9@.-]{1,60} [A-Za-z0-9+/]{20,20000}={0,2}( .*)?");

    private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9._@+-]{1,255}){1,30}");
    private static final int LONGEST_RELEASE = 53;
    private static final int LONGEST_NAME = 253;

    private NameSyntax() {}

    static boolean dnsSubdomain(String name) {
        return name.length() <= LONGEST_NAME && SUBDOMAIN.matcher(name).matches();
    }

    static boolean address(String text) {
        // A name that has only digits and dots is a mistyped IPv4 address.
        return IpAddress.parse(text).isPresent()
                || (dnsSubdomain(text.toLowerCase(Locale.ROOT))
                        && !NUMBERS.matcher(text).matches());
    }

    static boolean ipv4(String text) {
        return ipAddress(text) && !ipv6(text);
    }

    static boolean ipv6(String text) {
        return IpAddress.parse(text).filter(address -> address.bits() == 128).isPresent();
    }

    static boolean certificateName(String text) {
        return address(text.startsWith("*.") ? text.substring(2) : text);
    }

    static boolean ipv4Network(String text) {
        return Cidr.parse(text).filter(cidr -> cidr.address().bits() == 32).isPresent();
    }

    static boolean network(String text) {
        return Cidr.parse(text).isPresent();
    }

    /** A label or annotation key: an optional DNS prefix, a slash and a name. */
    static boolean qualified(String key) {
        int slash = key.indexOf('/');
        return (slash < 0 || dnsSubdomain(key.substring(0, slash)))
                && LABEL.matcher(key.substring(slash + 1)).matches();
    }

    /** Like {@link #qualified}, but allows a trailing dash, which requests removal of the key. */
    static boolean qualifiedOrRemoval(String key) {
        return qualified(key.endsWith("-") ? key.substring(0, key.length() - 1) : key);
    }

    static boolean labelValue(String value) {
        return LABEL.matcher(value).matches();
    }

    static boolean ipv6Network(String text) {
        return Cidr.parse(text).filter(cidr -> cidr.address().bits() == 128).isPresent();
    }

    static boolean ipAddress(String text) {
        return IpAddress.parse(text).isPresent();
    }

    static boolean dnsLabel(String name) {
        return DNS_LABEL.matcher(name).matches();
    }

    static boolean release(String name) {
        return name.length() <= LONGEST_RELEASE && dnsSubdomain(name);
    }

    static boolean sshKey(String text) {
        return SSH_KEY.matcher(text.strip()).matches();
    }

    /** Allows only simple paths, because they are used in flags and volume mounts of control plane pods. */
    static boolean absolutePath(String text) {
        return PATH.matcher(text).matches() && !text.contains("/../") && !text.endsWith("/..");
    }

    static boolean portRange(String text) {
        var ports = text.split("-", -1);
        return text.matches("[0-9]{1,5}-[0-9]{1,5}")
                && Stream.of(ports).map(Long::valueOf).allMatch(NumberCheck.PORT::holds)
                && Integer.parseInt(ports[0]) <= Integer.parseInt(ports[1]);
    }
}
