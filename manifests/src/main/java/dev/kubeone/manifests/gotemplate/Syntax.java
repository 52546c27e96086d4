package dev.kubeone.manifests.gotemplate;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A parsed template.
 *
 * @param definitions the bodies of named templates
 * @param commands every command, whether or not it is ever executed
 * @param reassigned the variables that are assigned with {@code =}
 */
record Syntax(List<Node> body, Map<String, List<Node>> definitions, List<Command> commands, Set<String> reassigned) {
    sealed interface Node {}

    record Text(String text) implements Node {}

    /** Prints the value, unless the pipeline assigns it. */
    record Action(Pipeline pipeline) implements Node {}

    /** @param keyword {@code if}, {@code with} or {@code range} */
    record Branch(String keyword, Pipeline pipeline, List<Node> body, List<Node> otherwise) implements Node {}

    record Call(String name, Pipeline pipeline) implements Node {}

    record Pipeline(List<String> variables, boolean declares, List<Command> commands) {}

    /** @param piped whether it receives the result of the previous command as its last argument */
    record Command(Operand head, List<Operand> arguments, boolean piped) {
        boolean hasArguments() {
            return piped || !arguments.isEmpty();
        }
    }

    /**
     * A literal, variable, function or parenthesized pipeline, and the fields that are selected from it.
     *
     * @param group the pipeline, if {@code base} is a parenthesis
     */
    record Operand(Token base, @Nullable Pipeline group, List<Token> fields, int end) {
        int start() {
            return base.start();
        }
    }
}
