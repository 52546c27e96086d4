package dev.kubeone.manifests.gotemplate;

import dev.kubeone.manifests.gotemplate.Syntax.Command;
import dev.kubeone.manifests.gotemplate.Syntax.Operand;
import dev.kubeone.manifests.gotemplate.Syntax.Pipeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Determines what pipelines may evaluate to.
 *
 * @param functions the functions that the engine lacks, and constants for those without arguments
 * @param included is called with the name and the data of an included template
 */
record Expressions(Selection selection, Map<String, Object> functions, BiConsumer<String, Possible> included) {

    Possible of(Pipeline pipeline, TemplateScope scope) {
        var value = Possible.of(Go.Marker.NIL);
        for (var command : pipeline.commands()) {
            value = command(command, value, scope);
        }
        return value;
    }

    private Possible command(Command command, Possible piped, TemplateScope scope) {
        var head = command.head();
        if (!command.hasArguments()) {
            return operand(head, scope);
        }
        if (!command.piped() && (head.base().is("and") || head.base().is("or"))) {
            return firstThatIs(head.base().is("or"), command.arguments(), scope);
        }
        var arguments = new ArrayList<Possible>();
        command.arguments().forEach(argument -> arguments.add(operand(argument, scope)));
        if (command.piped()) {
            arguments.add(piped);
        }
        var end = command.arguments().isEmpty()
                ? head.end()
                : command.arguments().get(command.arguments().size() - 1).end();
        var callee = operand(head, scope).values().stream()
                .filter(Go.Callable.class::isInstance)
                .findFirst();
        if (callee.orElse("") instanceof Go.Callable callable) {
            return selection.offered(call(callable, arguments), head.start(), end);
        }
        return builtin(head, arguments, end);
    }

    private Possible call(Go.Callable callable, List<Possible> arguments) {
        arguments.forEach(uses()::consumed);
        if (arguments.size() != 1) {
            return Possible.ANY;
        }
        var argument = arguments.get(0);
        return Possible.among(
                argument.values().stream()
                        .map(value -> callable.result().apply(List.of(Go.bare(value))))
                        // A guessed argument may never be passed.
                        .filter(result -> !argument.open() || !(result instanceof Go.Unavailable))
                        .toList(),
                argument.open());
    }

    private Possible builtin(Operand head, List<Possible> arguments, int end) {
        var name = head.base().text();
        if (name.equals("index") || name.equals("get")) {
            return index(head, arguments, end);
        }
        if (name.equals("include") && arguments.size() == 2) {
            arguments.get(0).scalar().ifPresent(template -> included.accept(template.toString(), arguments.get(1)));
            return Possible.ANY;
        }
        return new Builtins(uses()).call(name, arguments);
    }

    private Possible index(Operand head, List<Possible> arguments, int end) {
        var value = arguments.get(0);
        for (var key : arguments.subList(1, arguments.size())) {
            if (key.scalar().orElse(0) instanceof String name) {
                value = selection.member(value, name, head.start(), end);
            } else if (key.scalar().orElse("") instanceof Long n
                    && value.exact().orElse("") instanceof List<?> list
                    && n >= 0
                    && n < list.size()) {
                value = Possible.of(list.get(n.intValue()));
            } else {
                value = selection.offered(value.elements(), head.start(), end).opened();
            }
        }
        if (arguments.size() == 2 && isOfStrings(arguments.get(0))) {
            // A missing key yields the zero value of the element type. For the engine that is nil, except with get.
            selection.notes().replace(head, "get");
            return value.exact().equals(Optional.of(Go.Marker.NIL)) ? Possible.of("") : value.opened();
        }
        return value;
    }

    private static boolean isOfStrings(Possible container) {
        return !container.open()
                && container.values().stream()
                        .map(value -> value instanceof Go.ClosedMap closed ? closed.entries() : value)
                        .allMatch(value -> value instanceof Map<?, ?> map
                                && map.values().stream()
                                        .allMatch(each -> each instanceof String || each instanceof Go.Marker));
    }

    /** Evaluates {@code or} and {@code and}, which stop at the first argument that decides the result. */
    private Possible firstThatIs(boolean truth, List<Operand> operands, TemplateScope scope) {
        var results = new ArrayList<Possible>();
        for (var n = 0; n < operands.size(); n++) {
            var value = operand(operands.get(n), scope.inner(results.isEmpty()));
            var decides = !value.mayBe(!truth) || n == operands.size() - 1;
            if (decides || value.mayBe(truth)) {
                results.add(value);
            }
            if (decides) {
                break;
            }
        }
        return Possible.anyOf(results);
    }

    private Possible operand(Operand operand, TemplateScope scope) {
        var base = base(operand, scope);
        return operand.group() != null && operand.fields().isEmpty()
                ? base
                : selection.fields(operand, base, scope.certain()).from(operand);
    }

    private Possible base(Operand operand, TemplateScope scope) {
        var token = operand.base();
        if (operand.group() != null) {
            var value = of(operand.group(), scope);
            operand.group().variables().forEach(name -> scope.declare(name, value.opened()));
            return value;
        }
        return switch (token.kind()) {
            case VARIABLE -> scope.find(token.text()).orElse(Possible.ANY);
            case STRING -> token.unquoted().map(Possible::of).orElse(Possible.ANY);
            case NUMBER ->
                token.text().matches("0|-?[1-9]\\d{0,17}") ? Possible.of(Long.valueOf(token.text())) : Possible.ANY;
            default -> word(token);
        };
    }

    private Possible word(Token token) {
        return switch (token.text()) {
            case "true", "false" -> Possible.of(token.is("true"));
            case "nil" -> Possible.of(Go.Marker.NIL);
            default ->
                selection.offered(
                        Possible.of(functions.getOrDefault(token.text(), Go.Marker.UNKNOWN)),
                        token.start(),
                        token.end());
        };
    }

    TemplateUses uses() {
        return new TemplateUses(selection.notes());
    }
}
