package dev.kubeone.manifests.gotemplate;

import dev.kubeone.catalog.templates.GoLiterals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Predicts the results of the engine's functions where they decide a branch or pass an argument on. */
record Builtins(TemplateUses uses) {
    private static final Set<String> PRINTING =
            Set.of("print", "printf", "println", "quote", "squote", "cat", "toString");
    private static final Set<String> INSPECTING = Set.of("empty", "len", "kindIs", "kindOf", "typeOf", "typeIs");

    /** @param arguments including a piped one, which is last */
    Possible call(String name, List<Possible> arguments) {
        if (arguments.isEmpty()) {
            return Possible.ANY;
        }
        var first = arguments.get(0);
        var last = arguments.get(arguments.size() - 1);
        return switch (name) {
            case "not" -> not(first);
            case "eq" -> equal(arguments).map(Possible::of).orElse(Possible.ANY);
            case "ne" -> equal(arguments).map(same -> Possible.of(!same)).orElse(Possible.ANY);
            case "default" -> arguments.size() == 2 ? orDefault(last, first) : first;
            case "required" -> last;
            case "coalesce", "ternary", "deepCopy", "mustDeepCopy" ->
                Possible.anyOf(arguments).opened();
            case "first", "last", "mustFirst", "mustLast" -> last.elements().opened();
            case "rest", "initial", "reverse", "uniq", "compact", "slice", "concat" ->
                list(Possible.anyOf(arguments).elements());
            case "append", "prepend" -> list(Possible.anyOf(List.of(first.elements(), last)));
            case "list", "tuple" -> list(Possible.anyOf(arguments));
            case "dict" -> dictionary(arguments);
            default -> other(name, arguments);
        };
    }

    private Possible other(String name, List<Possible> arguments) {
        if (PRINTING.contains(name)) {
            arguments.forEach(uses::printed);
        } else if (!INSPECTING.contains(name)) {
            arguments.forEach(uses::consumed);
        }
        return name.equals("quote") && arguments.size() == 1
                ? arguments
                        .get(0)
                        .scalar()
                        .filter(value -> value instanceof String)
                        .map(value -> Possible.of(GoLiterals.of(value)))
                        .orElse(Possible.ANY)
                : Possible.ANY;
    }

    private Possible not(Possible value) {
        uses.tested(value);
        return value.mayBe(true) == value.mayBe(false) ? Possible.ANY : Possible.of(value.mayBe(false));
    }

    private static Possible orDefault(Possible value, Possible fallback) {
        if (!value.mayBe(true)) {
            return fallback;
        }
        // The engine sees the scalar behind a pointer, which may be empty.
        var pointer = value.values().stream().anyMatch(Go.Pointer.class::isInstance);
        return value.mayBe(false) || pointer
                ? Possible.anyOf(List.of(value.whereTrue(), fallback)).opened()
                : value;
    }

    private static Optional<Boolean> equal(List<Possible> arguments) {
        var scalars = arguments.stream().flatMap(each -> each.scalar().stream()).toList();
        return scalars.size() < arguments.size()
                ? Optional.empty()
                : Optional.of(scalars.subList(1, scalars.size()).contains(scalars.get(0)));
    }

    private static Possible list(Possible elements) {
        return built(Map.of("", elements.opened()));
    }

    private static Possible dictionary(List<Possible> arguments) {
        var entries = new HashMap<String, Possible>();
        for (var n = 0; n + 1 < arguments.size(); n += 2) {
            var value = arguments.get(n + 1);
            arguments.get(n).scalar().ifPresent(key -> entries.put(key.toString(), value.opened()));
        }
        return built(entries);
    }

    private static Possible built(Map<String, Possible> entries) {
        return Possible.of(new Possible.Built(entries)).opened();
    }
}
