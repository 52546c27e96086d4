package dev.kubeone.catalog.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NumericNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Resolves unquoted YAML scalars as kubectl and Helm do. Their YAML library differs from YAML 1.1: dates and base 60
 * numbers are strings, and {@code 0o17} and {@code 1e3} are numbers.
 */
public final class PlainScalars {
    private static final JsonNodeFactory MAKE = JsonNodeFactory.instance;
    private static final Set<String> NULL = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<String> TRUE =
            Set.of("y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON");
    private static final Set<String> FALSE =
            Set.of("n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF");
    private static final Pattern INTEGER =
            Pattern.compile("([-+]?)(?:0[xX](\\p{XDigit}+)|0[bB]([01]+)|0[oO]?([0-7]+)|(0|[1-9]\\d*))");

    /** By group of {@link #INTEGER}, starting at the second. */
    private static final int[] RADIX = {16, 2, 8, 10};

    private static final Pattern FRACTION = Pattern.compile("[-+]?(\\.\\d+|\\d+(\\.\\d*)?)([eE][-+]?\\d+)?");
    private static final int LONGEST_NUMBER = 400;

    private PlainScalars() {}

    /** Returns null, a boolean, a number or a string. */
    public static JsonNode of(String text) {
        if (NULL.contains(text)) {
            return MAKE.nullNode();
        }
        if (TRUE.contains(text) || FALSE.contains(text)) {
            return MAKE.booleanNode(TRUE.contains(text));
        }
        if ("+-.0123456789".indexOf(text.charAt(0)) < 0 || text.length() > LONGEST_NUMBER) {
            return MAKE.textNode(text);
        }
        var digits = text.startsWith("._") ? text : text.replace("_", "");
        return integer(digits).or(() -> fraction(digits)).orElseGet(() -> MAKE.textNode(text));
    }

    /** A whole number is an integer however it is written, as in the JSON that kubectl sends. */
    static NumericNode number(double value) {
        return value == Math.rint(value) && Math.abs(value) < 0x1p63
                ? MAKE.numberNode(BigDecimal.valueOf(value).longValue())
                : MAKE.numberNode(value);
    }

    /** Larger integers than 64 bits are read as fractions. */
    private static Optional<JsonNode> integer(String digits) {
        var parts = INTEGER.matcher(digits);
        if (!parts.matches()) {
            return Optional.empty();
        }
        var notation = 0;
        while (parts.group(notation + 2) == null) {
            notation++;
        }
        var value = new BigInteger(parts.group(1) + parts.group(notation + 2), RADIX[notation]);
        if (value.bitLength() < Long.SIZE) {
            return Optional.of(MAKE.numberNode(value.longValue()));
        }
        return value.signum() > 0 && value.bitLength() == Long.SIZE
                ? Optional.of(MAKE.numberNode(value))
                : Optional.empty();
    }

    private static Optional<JsonNode> fraction(String digits) {
        return Optional.of(digits)
                .filter(text -> FRACTION.matcher(text).matches())
                .map(Double::parseDouble)
                .filter(Double::isFinite)
                .map(PlainScalars::number);
    }
}
