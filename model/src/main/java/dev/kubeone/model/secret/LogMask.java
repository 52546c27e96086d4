package dev.kubeone.model.secret;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Masks what looks like a secret in text that other programs wrote, such as a journal. It prefers to mask too much. */
public final class LogMask {
    private static final String MASK = "[redacted]";

    /** The first group of each is kept. */
    private static final List<Pattern> PATTERNS = Stream.of(
                    "(?s)()-----BEGIN [A-Z0-9 ]*PRIVATE KEY-----.*?(?:-----END [A-Z0-9 ]*PRIVATE KEY-----|\\z)",
                    "(//)[^/@\\s]+(?=@)",
                    "(?i)(\\b(?:bearer|basic)\\s+)[a-z0-9._~+/=-]{12,}",
                    "(?i)((?:password|passwd|passphrase|secret|token|credentials?|auth|(?:api|access|secret|private)[_-]?key)"
                            + "\\\\?[\"']?(?:[ \\t]*=[ \\t]*|:[ \\t]*))(?:\\\\?\"[^\"\\n]*\"|'[^'\\n]*'|[^\\s,;&]+)",
                    "(?i)(--(?:password|token)[ \\t]+)\\S+",
                    "()\\b[a-z0-9]{6}\\.[a-z0-9]{16}\\b",
                    "()\\beyJ[\\w-]{10,}\\.[\\w-]{10,}\\.[\\w-]{10,}",
                    "()\\bsealed:[A-Za-z0-9+/=_-]+",
                    // Keys in base64, including the lines of a private key whose header was cut off.
                    "()(?<![\\w+/.-])(?=[\\w+/]{0,42}[A-Z])(?=[\\w+/]{0,42}[0-9])[A-Za-z0-9+/]{43,}+(?![.-]\\w)=*")
            .map(Pattern::compile)
            .toList();

    private LogMask() {}

    public static String applied(String text) {
        var masked = text;
        for (var pattern : PATTERNS) {
            masked = pattern.matcher(masked).replaceAll("$1" + MASK);
        }
        return masked;
    }
}
