package dev.kubeone.activities.kubernetes.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.model.plan.Difference;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a live object with the result of a server-side apply dry run. Only the applied fields are compared, and the
 * server's defaults are taken into account.
 */
public final class ObjectComparison {
    private static final int LONGEST_VALUE = 80;

    /** Metadata that the server maintains and that is excluded from the comparison. */
    private static final List<String> BOOKKEEPING =
            List.of("managedFields", "resourceVersion", "generation", "creationTimestamp", "uid");

    private final KubernetesClient client;
    private final HasMetadata wanted;
    private final ListedObjects listed;
    private final List<Difference> found = new ArrayList<>();
    private @Nullable HasMetadata live;
    private @Nullable Refusal refusal;

    /** @param listed already listed objects; any other object is fetched from the server */
    public ObjectComparison(KubernetesClient client, HasMetadata wanted, ListedObjects listed) {
        this.client = client;
        this.wanted = wanted;
        this.listed = listed;
    }

    /** Returns the live object, which is available after {@link #differences()}. */
    public Optional<HasMetadata> live() {
        return Optional.ofNullable(live);
    }

    public HasMetadata wanted() {
        return wanted;
    }

    /** Returns why the object cannot be applied, which is known after {@link #differences()}. */
    public Optional<Refusal> refusal() {
        return Optional.ofNullable(refusal);
    }

    /** Returns the result of {@link #differences()}. */
    public List<Difference> found() {
        return List.copyOf(found);
    }

    /** Returns one difference per field. Secret values are not shown. */
    public List<Difference> differences() {
        var is = there();
        if (is == null) {
            found.add(Difference.missing(title(wanted)));
            tryToCreate();
            return found();
        }
        live = is;
        if (new KubeOneObjects(client).mustRecreate(is, wanted)) {
            found.add(
                    Difference.because(title(wanted) + " is deleted and created again, because its selector differs"));
            return found();
        }
        var serialization = client.getKubernetesSerialization();
        var tree = content(serialization, is);
        var given = IgnoredFields.without(client, wanted, is);
        if (AppliedFields.same(is, tree, content(serialization, given))) {
            return found();
        }
        var owners = new FieldOwners(is, tree);
        try {
            compare(owners, List.of(), tree, content(serialization, dryRun(given)));
        } catch (KubernetesClientException e) {
            var refused = Refusal.of(client, wanted, true, e).orElseThrow(() -> e);
            found.add(Difference.because(title(wanted) + " cannot be updated: " + refused.reason()));
            // Until a run has taken over kubectl's fields, the dry run mixes them with the new ones.
            refusal = refused.immutable() || !KubeOneObjects.belongsToKubectl(is) ? refused : null;
        }
        return found();
    }

    /** Another failure is left to the step, which creates namespaces first and waits for webhooks. */
    private void tryToCreate() {
        try {
            if (Fabric8Objects.isServed(client, wanted)) {
                dryRun(wanted);
            }
        } catch (KubernetesClientException e) {
            refusal = Refusal.of(client, wanted, false, e).orElse(null);
        }
    }

    private HasMetadata dryRun(HasMetadata object) {
        return AnyName.dryRun(client, object);
    }

    private @Nullable HasMetadata there() {
        var known = listed.find(wanted);
        if (known.isPresent()) {
            return client.getKubernetesSerialization().convertValue(known.get(), wanted.getClass());
        }
        return Fabric8Objects.isServed(client, wanted)
                ? AnyName.resource(client, wanted).get()
                : null;
    }

    private static JsonNode content(KubernetesSerialization serialization, HasMetadata object) {
        var tree = serialization.convertValue(object, ObjectNode.class);
        tree.remove("status");
        if (tree.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove(BOOKKEEPING);
        }
        return tree;
    }

    private void compare(FieldOwners owners, List<Object> path, JsonNode is, JsonNode should) {
        if (is.equals(should)) {
            return;
        }
        if (is.isObject() && should.isObject()) {
            var names = new TreeSet<String>();
            is.fieldNames().forEachRemaining(names::add);
            should.fieldNames().forEachRemaining(names::add);
            names.forEach(name -> compare(owners, below(path, name), is.path(name), should.path(name)));
        } else if (is.isArray() && should.isArray() && is.size() == should.size()) {
            for (var n = 0; n < is.size(); n++) {
                compare(owners, below(path, n), is.get(n), should.get(n));
            }
        } else {
            var owner = is.isMissingNode()
                    ? ""
                    : owners.other(path).map(manager -> ", set by " + manager).orElse("");
            var from = firstDifference(string(is), string(should));
            found.add(Difference.of(title(wanted) + ": " + text(path), text(is, from) + owner, text(should, from)));
        }
    }

    private static List<Object> below(List<Object> path, Object next) {
        return Stream.concat(path.stream(), Stream.of(next)).toList();
    }

    private static String text(List<Object> path) {
        return path.stream()
                .reduce("", (above, next) -> IgnoredFields.below(above.toString(), next))
                .toString();
    }

    /** Returns a label such as "Deployment kube-system/coredns" or "ClusterRole view". */
    public static String title(HasMetadata object) {
        var metadata = object.getMetadata();
        return object.getKind() + " " + (metadata.getNamespace() == null ? "" : metadata.getNamespace() + "/")
                + metadata.getName();
    }

    /** Returns the offset from which long values are shown: near their first difference, or 0 for short values. */
    private static int firstDifference(String one, String other) {
        if (Math.max(one.length(), other.length()) <= LONGEST_VALUE) {
            return 0;
        }
        var same = 0;
        while (same < Math.min(one.length(), other.length()) && one.charAt(same) == other.charAt(same)) {
            same++;
        }
        var line = one.lastIndexOf('\n', same - 1) + 1;
        return same - line < LONGEST_VALUE / 2 ? line : same - LONGEST_VALUE / 2;
    }

    /** Formats lists and objects as JSON, and a missing value as "". */
    private static String string(JsonNode value) {
        return value.isContainerNode() ? value.toString() : value.asText();
    }

    /** @param from the offset from which the value is shown; the text before it is identical on both sides */
    private String text(JsonNode value, int from) {
        if (value.isMissingNode() || value.isNull()) {
            return Difference.ABSENT;
        }
        if (wanted.getKind().equals("Secret")) {
            return "[not shown]";
        }
        var text = string(value);
        if (text.length() <= LONGEST_VALUE && from == 0) {
            return text;
        }
        var rest = text.substring(from).strip();
        return (from == 0 ? "" : "…") + (rest.length() > LONGEST_VALUE ? rest.substring(0, LONGEST_VALUE) + "…" : rest);
    }
}
