package dev.kubeone.steps.secrets;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.hosts.Redactor;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.OperatorException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The strings in a user's addons and Helm values. Any of them may be a secret, so no message quotes them. */
public final class UserStrings {

    private UserStrings() {}

    /** Omits what identifies the objects, which plans show. */
    public static List<Secret> in(List<KubeObject> objects) {
        return in(
                objects.stream().<JsonNode>map(KubeObject::tree).toList(),
                objects.stream()
                        .flatMap(object ->
                                Stream.of(object.apiVersion(), object.kind(), object.namespace(), object.name()))
                        .toList());
    }

    public static List<Secret> in(List<JsonNode> trees, Collection<String> shown) {
        var strings = new HashSet<String>();
        trees.forEach(tree -> collect(tree, strings));
        shown.forEach(strings::remove);
        return strings.stream().map(Secret::new).toList();
    }

    /** Redacts the failure of a call that sends such strings to an API server. The failure loses its cause. */
    public static <T> T hidden(Redactor redactor, Supplier<T> call) {
        try {
            return call.get();
        } catch (OperatorException e) {
            var failure = e.failure();
            throw failure.kind().error(failure.what(), failure.where(), redactor.redact(failure.why()), failure.next());
        }
    }

    private static void collect(JsonNode node, Set<String> strings) {
        if (node.isTextual()) {
            strings.add(node.textValue());
        }
        node.forEach(child -> collect(child, strings));
    }
}
