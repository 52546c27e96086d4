package dev.kubeone.manifests.gotemplate;

import dev.kubeone.manifests.gotemplate.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a template into tokens, as Go's text/template/parse does. Comments and trimmed spaces are omitted. */
final class Lexer {
    private static final String NAME = "[\\p{L}\\p{N}_]";
    private static final Pattern OPEN = Pattern.compile("\\{\\{(-\\s)?");
    private static final Pattern COMMENT = Pattern.compile("/\\*.*?\\*/", Pattern.DOTALL);
    private static final Pattern CLOSE = Pattern.compile("\\s++-}}\\s*+|\\s*+}}");
    private static final Pattern SPACE = Pattern.compile("\\s++");

    /** In the order in which they are tried. The dot is treated as a variable. */
    private static final List<Map.Entry<Kind, Pattern>> TOKENS = List.of(
            Map.entry(Kind.STRING, Pattern.compile("\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|`[^`]*+`")),
            Map.entry(
                    Kind.NUMBER, Pattern.compile("[+-]?\\.?\\d[\\w.]*+(?:[+-]\\d[\\w.]*+)?|'(?:[^'\\\\\\n]|\\\\.)++'")),
            Map.entry(Kind.FIELD, Pattern.compile("\\." + NAME + "++")),
            Map.entry(Kind.VARIABLE, Pattern.compile("\\$" + NAME + "*+|\\.")),
            Map.entry(Kind.WORD, Pattern.compile(NAME + "++")),
            Map.entry(Kind.SYMBOL, Pattern.compile(":=|[=|(),]")));

    private final String text;
    private final Matcher matcher;
    private final List<Token> tokens = new ArrayList<>();
    private int at;

    private Lexer(String text) {
        this.text = text;
        this.matcher = OPEN.matcher(text);
    }

    static List<Token> tokens(String text) {
        var lexer = new Lexer(text);
        while (lexer.at < text.length()) {
            lexer.textAndAction();
        }
        lexer.tokens.add(new Token(Kind.END, "the end of the file", text.length(), text.length()));
        return lexer.tokens;
    }

    private void textAndAction() {
        var start = at;
        var found = text.indexOf("{{", at);
        var open = found < 0 ? text.length() : found;
        at = open;
        var opened = take(OPEN);
        var plain = text.substring(start, open);
        tokens.add(
                new Token(Kind.TEXT, opened && matcher.group(1) != null ? plain.stripTrailing() : plain, start, open));
        if (opened && take(COMMENT)) {
            if (!take(CLOSE)) {
                throw new SyntaxException(at, "the comment ends before the closing }}");
            }
        } else if (opened) {
            action(open);
        }
    }

    private void action(int open) {
        tokens.add(new Token(Kind.OPEN, "{{", open, at));
        while (!take(CLOSE)) {
            if (at == text.length()) {
                throw new SyntaxException(open, "{{ is not closed");
            }
            if (!take(SPACE)) {
                tokens.add(token());
            }
        }
        tokens.add(new Token(Kind.CLOSE, "}}", matcher.start(), at));
    }

    private Token token() {
        for (var kind : TOKENS) {
            if (take(kind.getValue())) {
                return new Token(kind.getKey(), matcher.group(), matcher.start(), at);
            }
        }
        throw new SyntaxException(at, "unexpected " + Character.toString(text.codePointAt(at)) + " in an action");
    }

    private boolean take(Pattern pattern) {
        var found = matcher.usePattern(pattern).region(at, text.length()).lookingAt();
        at = found ? matcher.end() : at;
        return found;
    }
}
