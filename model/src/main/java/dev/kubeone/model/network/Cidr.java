package dev.kubeone.model.network;

import java.util.Optional;

/** A network in CIDR notation. The address can have host bits set. */
public record Cidr(IpAddress address, int prefix) {

    /** Parses a network such as {@code 10.244.0.0/16}. */
    public static Optional<Cidr> parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            return Optional.empty();
        }
        String mask = text.substring(slash + 1);
        if (!mask.matches("0|[1-9][0-9]{0,2}")) {
            return Optional.empty();
        }
        int prefix = Integer.parseInt(mask);
        return IpAddress.parse(text.substring(0, slash))
                .filter(address -> prefix <= address.bits())
                .map(address -> new Cidr(address, prefix));
    }

    /**
     * Whether the first network of a list is replaced by a larger one that contains it, and nothing else changes.
     *
     * @param before one network for each IP family, separated by commas
     */
    public static boolean grows(String before, String after) {
        var small = parse(before.replaceFirst(",.*", ""));
        var large = parse(after.replaceFirst(",.*", ""));
        return small.isPresent()
                && large.isPresent()
                && large.get().prefix < small.get().prefix
                && large.get().overlaps(small.get())
                && before.replaceFirst("[^,]*", "").equals(after.replaceFirst("[^,]*", ""));
    }

    public boolean contains(IpAddress other) {
        int free = address.bits() - prefix;
        return address.bits() == other.bits()
                && address.value().shiftRight(free).equals(other.value().shiftRight(free));
    }

    public boolean overlaps(Cidr other) {
        return prefix <= other.prefix ? contains(other.address) : other.contains(address);
    }

    /** Returns the address at an offset from the start of this IPv4 network, in dotted notation. */
    public String ipv4At(int offset) {
        int free = address.bits() - prefix;
        long value = (address.value().longValue() >> free << free) + offset;
        return (value >> 24) + "." + ((value >> 16) & 255) + "." + ((value >> 8) & 255) + "." + (value & 255);
    }
}
