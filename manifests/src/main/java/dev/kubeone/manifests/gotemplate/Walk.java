package dev.kubeone.manifests.gotemplate;

import dev.kubeone.manifests.gotemplate.Syntax.Action;
import dev.kubeone.manifests.gotemplate.Syntax.Branch;
import dev.kubeone.manifests.gotemplate.Syntax.Call;
import dev.kubeone.manifests.gotemplate.Syntax.Node;
import dev.kubeone.manifests.gotemplate.Syntax.Pipeline;
import dev.kubeone.manifests.gotemplate.Syntax.Text;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Visits every part of a template that may be executed. As in Go, a branch that is not taken causes no error. */
final class Walk {
    /** Bounds the work for templates that call each other. */
    private static final int MOST_CALLS = 1_000;

    private final Syntax syntax;
    private final Expressions expressions;
    private final Set<String> active = new HashSet<>();
    private final StringBuilder outline = new StringBuilder();
    private int calls;

    Walk(Syntax syntax, Selection selection, Map<String, Object> functions) {
        this.syntax = syntax;
        this.expressions = new Expressions(selection, functions, this::call);
    }

    /** Returns the {@linkplain CheckedTemplate#outline outline}. */
    String with(Possible data) {
        nodes(syntax.body(), TemplateScope.of(data, true));
        return outline.toString();
    }

    private void nodes(List<Node> nodes, TemplateScope scope) {
        for (var node : nodes) {
            if (node instanceof Text text) {
                outline.append(text.text());
            } else if (node instanceof Action action) {
                action(action.pipeline(), scope);
            } else if (node instanceof Branch branch) {
                branch(branch, scope.inner(true));
            } else if (node instanceof Call call) {
                call(call.name(), expressions.of(call.pipeline(), scope));
            }
        }
    }

    private void action(Pipeline pipeline, TemplateScope scope) {
        var value = expressions.of(pipeline, scope);
        if (pipeline.variables().isEmpty()) {
            expressions.uses().written(value);
            outline.append(
                    value.scalar().filter(scalar -> scalar != Go.Marker.NIL).orElse(CheckedTemplate.UNKNOWN));
        }
        bind(pipeline, value, scope);
    }

    private void branch(Branch branch, TemplateScope scope) {
        var value = expressions.of(branch.pipeline(), scope);
        var ranges = branch.keyword().equals("range");
        var body = scope.inner(!ranges && !value.mayBe(false));
        var dot = ranges ? elements(value) : value.whereTrue();
        bind(branch.pipeline(), ranges ? dot : value, scope);
        if (!branch.keyword().equals("if")) {
            body.declare(".", dot);
        } else if (branch.pipeline().variables().isEmpty()) {
            expressions.uses().tested(value);
        }
        if (value.mayBe(true)) {
            nodes(branch.body(), body);
        }
        // The engine may see the zero value behind a pointer.
        var pointer = value.values().stream().anyMatch(Go.Pointer.class::isInstance);
        if (value.mayBe(false) || pointer) {
            nodes(branch.otherwise(), scope.inner(!value.mayBe(true)));
        }
    }

    private Possible elements(Possible collection) {
        var elements = collection.elements();
        collection
                .sources()
                .forEach(source -> expressions
                        .selection()
                        .offered(
                                elements,
                                source.operand().start(),
                                source.operand().end()));
        return elements;
    }

    /** The value goes to the last variable; a first one is the key of a range. */
    private void bind(Pipeline pipeline, Possible value, TemplateScope scope) {
        var names = pipeline.variables();
        for (var n = 0; n < names.size(); n++) {
            var name = names.get(n);
            var bound = n == names.size() - 1 ? value : Possible.ANY;
            if (pipeline.declares()) {
                scope.declare(name, syntax.reassigned().contains(name) ? bound.opened() : bound);
            } else {
                scope.assign(name, bound);
            }
        }
    }

    /** Other calls may pass other data, so no edit may depend on this data alone. */
    private void call(String name, Possible data) {
        if (calls++ < MOST_CALLS && active.add(name)) {
            nodes(syntax.definitions().getOrDefault(name, List.of()), TemplateScope.of(data.opened(), false));
            active.remove(name);
        }
    }
}
