package dev.kubeone.model.network;

import inet.ipaddr.IPAddressString;
import inet.ipaddr.IPAddressStringParameters;
import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An IPv4 or IPv6 address.
 *
 * @param bits 32 or 128
 * @param value the address as a number
 */
public record IpAddress(int bits, BigInteger value) {

    /** Only the forms that every program reads alike. Many interpret leading zeros as octal. */
    private static final IPAddressStringParameters STRICT = new IPAddressStringParameters.Builder()
            .allowEmpty(false)
            .allowSingleSegment(false)
            .allow_inet_aton(false)
            .getIPv4AddressParametersBuilder()
            .allowLeadingZeros(false)
            .getParentBuilder()
            .getIPv6AddressParametersBuilder()
            .getEmbeddedIPv4AddressParametersBuilder()
            .allow_inet_aton(false)
            .allowLeadingZeros(false)
            .getEmbeddedIPv4AddressParentBuilder()
            .getParentBuilder()
            .toParams();

    /** Excludes the library's ranges, prefixes, zones and other bases. */
    private static final Pattern CHARACTERS = Pattern.compile("[0-9a-fA-F:.]{2,45}");

    /** Parses an IP address literal. Never performs a DNS lookup. */
    public static Optional<IpAddress> parse(String text) {
        return Optional.of(text)
                .filter(CHARACTERS.asMatchPredicate())
                .map(literal -> new IPAddressString(literal, STRICT).getAddress())
                .map(address -> new IpAddress(address.getBitCount(), address.getValue()));
    }
}
