package dev.kubeone.steps.scripts;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the literal names that a Bash script runs as commands, also in substitutions and behind wrappers such as timeout. */
final class ShellCommands {
    /** Words after which a command follows, once options and numbers are skipped. */
    private static final Set<String> WRAPPERS = Set.of(
            "if",
            "then",
            "elif",
            "else",
            "while",
            "until",
            "do",
            "!",
            "{",
            "}",
            "exec",
            "timeout",
            "xargs",
            "stdbuf",
            "env",
            "nice",
            "setsid",
            "unlocked");

    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)\\w+(\\[.*])?\\+?=.*");
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_.-]*");
    private static final Pattern HERE_DOCUMENT = Pattern.compile("<<-?\\s*['\"]?(\\w+)['\"]?");
    private static final Pattern PATTERNS =
            Pattern.compile("(\\s|#.*)*(esac\\b|('[^']*'|\"[^\"]*\"|@\\([^)]*\\)|[^)])*\\))");

    private final String text;
    private final Set<String> names = new TreeSet<>();
    private final Deque<String> documents = new ArrayDeque<>();
    private int at;

    private ShellCommands(String text) {
        this.text = text;
    }

    static Set<String> of(String script) {
        var commands = new ShellCommands(script);
        commands.list();
        if (commands.at < script.length()) {
            throw new IllegalArgumentException("unbalanced parenthesis before: " + script.substring(commands.at));
        }
        return commands.names;
    }

    /** Reads commands up to the end, or through the parenthesis that closes the list. */
    private void list() {
        var command = true;
        var selects = false;
        while (at < text.length() && !skip(")")) {
            if (skip("\\\n") || skip(" ") || skip("\t")) {
                continue;
            }
            if (skip("#")) {
                at = text.indexOf('\n', at);
            } else if (skip(";;")) {
                at = match(PATTERNS).end();
                command = true;
            } else if (skip("\n")) {
                while (!documents.isEmpty()) {
                    at = text.indexOf('\n', text.indexOf("\n" + documents.remove() + "\n", at - 1) + 1);
                }
                command = true;
            } else if (skip("((")) {
                nested('(', ')');
                at++;
            } else if (skip("<(") || skip(">(") || skip("(")) {
                list();
                command = text.startsWith("()", at - 2);
            } else if (skip("[[ ")) {
                condition();
            } else if (!redirection()) {
                if (skip(";") || skip("|") || skip("&")) {
                    command = true;
                    continue;
                }
                var word = word();
                if (selects && word.equals("in")) {
                    at = match(PATTERNS).end();
                    selects = false;
                    command = true;
                } else if (command) {
                    selects = word.equals("case");
                    command = record(word);
                }
            }
        }
    }

    /** @return whether the command is still to come */
    private boolean record(String word) {
        if (NAME.matcher(word).matches()) {
            names.add(word);
        }
        return WRAPPERS.contains(word)
                || ASSIGNMENT.matcher(word).matches()
                || word.matches("-.*|[0-9.]+|\"\\$[0-9]\"");
    }

    private boolean redirection() {
        var document = HERE_DOCUMENT.matcher(text).region(at, text.length());
        if (document.lookingAt()) {
            documents.add(document.group(1));
            at = document.end();
            return true;
        }
        if (!(skip("<<<")
                || skip("&>")
                || skip(">&")
                || skip("<&")
                || skip(">>")
                || skip("<>")
                || skip(">")
                || skip("<"))) {
            return false;
        }
        skip(" ");
        word();
        return true;
    }

    private void condition() {
        while (!skip(" ]]")) {
            part();
        }
    }

    private String word() {
        var start = at;
        while (at < text.length() && " \t\n;|&<>()".indexOf(text.charAt(at)) < 0) {
            if (skip("=(") || skip("@(")) {
                nested('(', ')');
            } else {
                part();
            }
        }
        return text.substring(start, at);
    }

    /** Reads a character, a quoted string or an expansion. */
    private void part() {
        if (skip("$'")) {
            while (!skip("'")) {
                skip("\\");
                advance();
            }
        } else if (skip("'")) {
            at = text.indexOf('\'', at) + 1;
        } else if (skip("\"")) {
            while (!skip("\"")) {
                expansion();
            }
        } else {
            expansion();
        }
    }

    private void expansion() {
        if (skip("$((")) {
            nested('(', ')');
            at++;
        } else if (skip("$(")) {
            list();
        } else if (skip("${")) {
            nested('{', '}');
        } else {
            skip("\\");
            advance();
        }
    }

    private void advance() {
        if (at++ >= text.length()) {
            throw new IllegalArgumentException("the script ends inside a quote or an expansion");
        }
    }

    private void nested(char open, char close) {
        while (!skip(String.valueOf(close))) {
            if (open == '(' && skip("(")) {
                nested(open, close);
            } else {
                part();
            }
        }
    }

    private boolean skip(String token) {
        var found = text.startsWith(token, at);
        at += found ? token.length() : 0;
        return found;
    }

    private Matcher match(Pattern pattern) {
        var matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            throw new IllegalArgumentException("expected a case pattern before: " + text.substring(at));
        }
        return matcher;
    }
}
