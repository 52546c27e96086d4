package dev.kubeone.sealing.age;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The text encoding of keys (BIP 173). */
final class Bech32 {

    private static final String DIGITS = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
    private static final int[] GENERATOR = {0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3};
    private static final int CHECKSUM = 6;

    private Bech32() {}

    static String encode(String prefix, byte[] data) {
        var groups = regrouped(data, 8, 5, (data.length * 8 + 4) / 5);
        var all = Arrays.copyOf(groups, groups.length + CHECKSUM);
        var checksum = remainder(prefix, all) ^ 1;
        for (var n = 0; n < CHECKSUM; n++) {
            all[groups.length + n] = (byte) ((checksum >>> (5 * (CHECKSUM - 1 - n))) & 31);
        }
        var text = new StringBuilder(prefix).append('1');
        for (var group : all) {
            text.append(DIGITS.charAt(group));
        }
        return text.toString();
    }

    /** Returns empty unless the text encodes exactly {@code length} bytes with this prefix and a valid checksum. */
    static Optional<byte[]> decode(String prefix, String text, int length) {
        var lower = text.toLowerCase(Locale.ROOT);
        if (!lower.startsWith(prefix + "1")) {
            return Optional.empty();
        }
        var groups = new byte[lower.length() - prefix.length() - 1];
        for (var n = 0; n < groups.length; n++) {
            groups[n] = (byte) (DIGITS.indexOf(lower.charAt(prefix.length() + 1 + n)) & 31);
        }
        return Optional.of(regrouped(groups, 5, 8, length))
                .filter(data -> encode(prefix, data).equals(lower));
    }

    /** Splits the bits of the input into {@code count} groups, padding with zeros. */
    private static byte[] regrouped(byte[] input, int from, int to, int count) {
        var output = new byte[count];
        for (var bit = 0; bit < Math.min(count * to, input.length * from); bit++) {
            var value = (input[bit / from] >>> (from - 1 - bit % from)) & 1;
            output[bit / to] = (byte) (output[bit / to] | (value << (to - 1 - bit % to)));
        }
        return output;
    }

    private static int remainder(String prefix, byte[] groups) {
        var sum = 1;
        for (var n = 0; n < prefix.length(); n++) {
            sum = next(sum, prefix.charAt(n) >>> 5);
        }
        sum = next(sum, 0);
        for (var n = 0; n < prefix.length(); n++) {
            sum = next(sum, prefix.charAt(n) & 31);
        }
        for (var group : groups) {
            sum = next(sum, group);
        }
        return sum;
    }

    private static int next(int sum, int group) {
        var next = ((sum & 0x1ffffff) << 5) ^ group;
        for (var n = 0; n < GENERATOR.length; n++) {
            next ^= ((sum >>> (25 + n)) & 1) == 0 ? 0 : GENERATOR[n];
        }
        return next;
    }
}
