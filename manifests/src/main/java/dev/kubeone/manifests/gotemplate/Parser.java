package dev.kubeone.manifests.gotemplate;

import dev.kubeone.manifests.gotemplate.Syntax.Action;
import dev.kubeone.manifests.gotemplate.Syntax.Branch;
import dev.kubeone.manifests.gotemplate.Syntax.Call;
import dev.kubeone.manifests.gotemplate.Syntax.Command;
import dev.kubeone.manifests.gotemplate.Syntax.Node;
import dev.kubeone.manifests.gotemplate.Syntax.Operand;
import dev.kubeone.manifests.gotemplate.Syntax.Pipeline;
import dev.kubeone.manifests.gotemplate.Syntax.Text;
import dev.kubeone.manifests.gotemplate.Token.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Parses the grammar of Go's text/template. */
final class Parser {
    /** Bounds the recursion. Each {@code else if} counts as a level. */
    private static final int DEEPEST = 300;

    private final List<Token> tokens;
    private final Map<String, List<Node>> definitions = new HashMap<>();
    private final List<Command> commands = new ArrayList<>();
    private final Set<String> reassigned = new HashSet<>();
    private int at;
    private int depth;

    private Parser(List<Token> tokens) {
        this.tokens = tokens;
    }

    /** @throws SyntaxException at the first error */
    static Syntax parse(String text) {
        var parser = new Parser(Lexer.tokens(text));
        var body = parser.nodes();
        parser.expect(Kind.END);
        return new Syntax(body, parser.definitions, parser.commands, parser.reassigned);
    }

    /** Stops at the end of the file, or before the word {@code else} or {@code end}. */
    private List<Node> nodes() {
        var nodes = new ArrayList<Node>();
        while (peek(0).kind() != Kind.END) {
            var token = next();
            if (token.kind() == Kind.TEXT) {
                nodes.add(new Text(token.text()));
            } else if (peek(0).is("else") || peek(0).is("end")) {
                break;
            } else {
                nodes.add(nested(this::action));
            }
        }
        return nodes;
    }

    private Node action() {
        var first = peek(0);
        if (take("if") || take("with") || take("range")) {
            return branch(first);
        }
        if (take("define") || take("block") || take("template")) {
            return named(first);
        }
        var node = take("break") || take("continue") ? new Text("") : new Action(pipeline());
        expect(Kind.CLOSE);
        return node;
    }

    private Node branch(Token keyword) {
        var pipeline = pipeline();
        expect(Kind.CLOSE);
        var body = nodes();
        List<Node> otherwise = List.of();
        if (take("else")) {
            if (peek(0).kind() != Kind.CLOSE) {
                return new Branch(keyword.text(), pipeline, body, List.of(nested(this::action)));
            }
            next();
            otherwise = nodes();
        }
        end(keyword);
        return new Branch(keyword.text(), pipeline, body, otherwise);
    }

    private Node named(Token keyword) {
        var literal = expect(Kind.STRING);
        var name = literal.unquoted().orElse(literal.text());
        var pipeline = peek(0).kind() == Kind.CLOSE ? new Pipeline(List.of(), false, List.of()) : pipeline();
        expect(Kind.CLOSE);
        if (!keyword.is("template")) {
            definitions.put(name, nodes());
            end(keyword);
        }
        return keyword.is("define") ? new Text("") : new Call(name, pipeline);
    }

    private void end(Token keyword) {
        if (!take("end")) {
            throw new SyntaxException(keyword.start(), keyword.text() + " has no matching {{ end }}");
        }
        expect(Kind.CLOSE);
    }

    private Pipeline pipeline() {
        var variables = new ArrayList<String>();
        var declares = false;
        while (peek(0).kind() == Kind.VARIABLE && Stream.of(",", ":=", "=").anyMatch(peek(1)::is)) {
            variables.add(next().text());
            declares = next().is(":=");
        }
        if (!declares) {
            reassigned.addAll(variables);
        }
        var all = new ArrayList<>(List.of(command(false)));
        while (take("|") && !atEndOfCommand()) {
            all.add(command(true));
        }
        return new Pipeline(variables, declares, all);
    }

    private Command command(boolean piped) {
        var head = operand();
        var arguments = new ArrayList<Operand>();
        while (!atEndOfCommand()) {
            var argument = operand();
            arguments.add(argument);
            commands.add(new Command(argument, List.of(), false));
        }
        var command = new Command(head, arguments, piped);
        commands.add(command);
        return command;
    }

    private boolean atEndOfCommand() {
        return peek(0).kind() == Kind.CLOSE || peek(0).is("|") || peek(0).is(")");
    }

    private Operand operand() {
        var first = peek(0);
        Pipeline group = null;
        if (take("(")) {
            group = nested(this::pipeline);
            if (!take(")")) {
                throw new SyntaxException(first.start(), "( is not closed");
            }
        } else if (first.kind() == Kind.SYMBOL || first.kind() == Kind.CLOSE) {
            throw new SyntaxException(first.start(), "expected a value before " + first.text());
        } else {
            next();
        }
        var ofDot = first.kind() == Kind.FIELD;
        var fields = new ArrayList<Token>(ofDot ? List.of(first) : List.of());
        while (peek(0).kind() == Kind.FIELD && peek(0).start() == peek(-1).end()) {
            fields.add(next());
        }
        var base = ofDot ? new Token(Kind.VARIABLE, ".", first.start(), first.start()) : first;
        return new Operand(base, group, fields, peek(-1).end());
    }

    private <T> T nested(Supplier<T> part) {
        if (++depth > DEEPEST) {
            throw new SyntaxException(peek(0).start(), "more than " + DEEPEST + " levels are nested");
        }
        var parsed = part.get();
        depth--;
        return parsed;
    }

    private Token expect(Kind kind) {
        if (peek(0).kind() != kind) {
            throw new SyntaxException(peek(0).start(), "unexpected " + peek(0).text());
        }
        return next();
    }

    private boolean take(String symbolOrWord) {
        var found = peek(0).is(symbolOrWord);
        at += found ? 1 : 0;
        return found;
    }

    private Token next() {
        return tokens.get(at++);
    }

    private Token peek(int ahead) {
        return tokens.get(Math.min(at + ahead, tokens.size() - 1));
    }
}
