package dev.kubeone.sealing;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One line of an {@code allowed_signers} file.
 *
 * @param principal the identity recorded in histories
 * @param key the base64-encoded SSH public key
 * @param namespaces patterns ({@code *} and {@code ?}) for the namespaces that the key can sign; empty allows all
 */
record AllowedSigner(
        String principal, String key, List<String> namespaces, Instant after, Instant before, SignerLimits limits) {
    private static final Pattern LINE = Pattern.compile(
            "(?<who>\\S+)\\s+(?:(?<options>(?:[a-zA-Z-]+(?:=\"[^\"]*\")?,?)+)\\s+)?(?<type>\\S+)\\s+(?<key>[A-Za-z0-9+/=]+)(?:\\s.*)?");
    private static final Pattern OPTION = Pattern.compile("(?<name>[a-zA-Z-]+)(?:=\"(?<value>[^\"]*)\")?,?");

    /** @throws IllegalArgumentException if the line is invalid */
    static AllowedSigner parse(String line) {
        var parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("expected \"principal [options] key-type key\"");
        }
        if (!parts.group("type").equals(SshSignature.KEY_TYPE)) {
            throw new IllegalArgumentException(
                    "the key is of type " + parts.group("type") + "; only " + SshSignature.KEY_TYPE + " is supported");
        }
        var signer = new AllowedSigner(
                parts.group("who"), parts.group("key"), List.of(), Instant.MIN, Instant.MAX, SignerLimits.NONE);
        return parts.group("options") == null ? signer : signer.limited(parts.group("options"));
    }

    boolean has(byte[] publicKey) {
        return key.equals(Base64.getEncoder().encodeToString(publicKey));
    }

    boolean allows(String namespace, Instant now) {
        return !now.isBefore(after)
                && now.isBefore(before)
                && (namespaces.isEmpty() || namespaces.stream().anyMatch(pattern -> matches(pattern, namespace)));
    }

    private AllowedSigner limited(String options) {
        var limited = this;
        var each = OPTION.matcher(options);
        while (each.find()) {
            limited = limited.with(each.group("name"), each.group("value"));
        }
        if (limited.limits.clusters().isEmpty() && !limited.limits.equals(SignerLimits.NONE)) {
            throw new IllegalArgumentException("the options hosts and references require the option clusters");
        }
        return limited;
    }

    private AllowedSigner with(String option, String value) {
        if (value == null) {
            throw new IllegalArgumentException("option " + option + " is not supported");
        }
        return switch (option) {
            case "namespaces" -> new AllowedSigner(principal, key, List.of(value.split(",")), after, before, limits);
            case "valid-after" -> new AllowedSigner(principal, key, namespaces, moment(value), before, limits);
            case "valid-before" -> new AllowedSigner(principal, key, namespaces, after, moment(value), limits);
            default -> new AllowedSigner(principal, key, namespaces, after, before, limits.with(option, value));
        };
    }

    /** Parses YYYYMMDD, YYYYMMDDHHMM or YYYYMMDDHHMMSS. A trailing Z means UTC. */
    private static Instant moment(String text) {
        var digits = text.replaceFirst("Z$", "");
        if (!digits.matches("\\d{8}(\\d{4}(\\d{2})?)?")) {
            throw new IllegalArgumentException(text + " is not YYYYMMDD[HHMM[SS]][Z]");
        }
        var whole = (digits + "000000").substring(0, 14);
        return LocalDateTime.parse(whole, DateTimeFormatter.ofPattern("yyyyMMddHHmmss"))
                .atZone(text.endsWith("Z") ? ZoneOffset.UTC : ZoneId.systemDefault())
                .toInstant();
    }

    static boolean matches(String pattern, String name) {
        var regex = new StringBuilder();
        for (var letter : pattern.split("")) {
            regex.append(
                    switch (letter) {
                        case "*" -> ".*";
                        case "?" -> ".";
                        default -> Pattern.quote(letter);
                    });
        }
        return name.matches(regex.toString());
    }
}
