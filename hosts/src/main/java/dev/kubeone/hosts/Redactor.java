package dev.kubeone.hosts;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes secrets from text: known values, in plain and base64 form, and anything that resembles a join token,
 * certificate key, private key or bearer token. Values shorter than four characters are not redacted, because that
 * would garble the text and still reveal them.
 */
public final class Redactor {
    /** The replacement for a secret. */
    public static final String REDACTED = "[redacted]";

    private static final int SHORTEST = 4;
    private static final String KEY_TYPE = "[A-Z0-9 ]*PRIVATE KEY-----";
    private static final Pattern KEY_BEGIN = Pattern.compile("-----BEGIN " + KEY_TYPE);
    private static final Pattern KEY_END = Pattern.compile("-----END " + KEY_TYPE);
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN " + KEY_TYPE + ".*?(-----END " + KEY_TYPE + "|\\z)", Pattern.DOTALL);
    private static final List<Pattern> AFTER_GROUP = List.of(
            Pattern.compile("()\\b[a-z0-9]{6}\\.[a-z0-9]{16}\\b"),
            Pattern.compile("(?i)(certificate[-_ ]?key[^0-9a-f]{0,40})[0-9a-f]{64}\\b"),
            Pattern.compile("(?m)^(\\s*)[0-9a-f]{64}\\s*$"),
            Pattern.compile("(client-key-data:\\s*)\\S+"),
            Pattern.compile("(?i)(\\bbearer\\s+)[a-z0-9._~+/=-]{16,}"),
            Pattern.compile("()\\beyJ[\\w-]{10,}\\.[\\w-]{10,}\\.[\\w-]{10,}"));

    private final List<String> values;

    private final List<String> words;

    private Redactor(Collection<String> values, List<String> words) {
        this.values = List.copyOf(values);
        this.words = words;
    }

    /** Returns a redactor that matches only the built-in patterns. */
    public static Redactor ofPatterns() {
        return new Redactor(List.of(), List.of());
    }

    /** Returns a redactor that also matches the given values, including each line of a multiline value. */
    public static Redactor of(Collection<Secret> secrets) {
        var longestFirst = new TreeSet<String>(
                Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));
        secrets.stream()
                .map(Secret::reveal)
                .flatMap(Redactor::forms)
                .filter(form -> form.length() >= SHORTEST)
                .forEach(longestFirst::add);
        return new Redactor(longestFirst, List.of());
    }

    /** Returns a copy that also matches these values, but not within a longer word, because most are ordinary text. */
    public Redactor andWords(Collection<Secret> others) {
        return new Redactor(values, of(others).values);
    }

    private static Stream<String> forms(String value) {
        var base64 = Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
        var whole = value.length() < SHORTEST ? Stream.<String>empty() : Stream.of(value, base64);
        return Stream.concat(whole, value.lines().map(String::strip));
    }

    /** The values to redact, longest first, for configuring an equivalent remote redactor. */
    public List<String> values() {
        return values;
    }

    /** Redacts a complete text, in which private keys can span lines. */
    public String redact(String text) {
        return withoutValuesAndPatterns(KEY.matcher(text).replaceAll(REDACTED));
    }

    /** Returns a line-by-line redactor. It is not thread-safe. */
    public Lines lines() {
        return new Lines();
    }

    private String withoutValuesAndPatterns(String text) {
        var clean = text;
        for (var value : values) {
            clean = clean.replace(value, REDACTED);
        }
        for (var word : words) {
            if (clean.contains(word)) {
                clean = clean.replaceAll("(?<!\\p{Alnum})" + Pattern.quote(word) + "(?!\\p{Alnum})", REDACTED);
            }
        }
        for (var pattern : AFTER_GROUP) {
            clean = pattern.matcher(clean).replaceAll("$1" + Matcher.quoteReplacement(REDACTED));
        }
        return clean;
    }

    /** Redacts lines one at a time, tracking whether they are inside a private key. */
    public final class Lines {
        private boolean insideKey;

        private Lines() {}

        /** Redacts the next line. */
        public String next(String line) {
            boolean begins = KEY_BEGIN.matcher(line).find();
            boolean hidden = insideKey || begins;
            insideKey = hidden && !KEY_END.matcher(line).find();
            return hidden ? REDACTED : withoutValuesAndPatterns(line);
        }
    }
}
