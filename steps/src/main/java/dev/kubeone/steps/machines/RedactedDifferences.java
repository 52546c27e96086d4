package dev.kubeone.steps.machines;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.secret.FreeValue;
import dev.kubeone.model.secret.SecretRef;
import java.util.List;
import java.util.stream.Stream;

/**
 * Redacts the differences of a MachineDeployment. Provider settings may be secret, so a value is shown only if the
 * manifest has it in plain text.
 *
 * @param wanted the object with unresolved references
 */
record RedactedDifferences(KubeObject wanted) {
    private static final String PROVIDER = "spec.template.spec.providerSpec";
    private static final String HIDDEN = "[not shown]";

    /** Limits the size of facts in workflow histories and keeps the list readable. */
    private static final int MOST = 20;

    List<Difference> of(List<Difference> all) {
        var shown = all.stream().limit(MOST).map(this::shown).toList();
        return all.size() <= MOST
                ? shown
                : Stream.concat(
                                shown.stream(),
                                Stream.of(Difference.because((all.size() - MOST) + " more fields differ")))
                        .toList();
    }

    private Difference shown(Difference difference) {
        var path = withinObject(difference.path());
        return path.startsWith(PROVIDER) && !plain(path)
                ? Difference.of(path, hidden(difference.is()), hidden(difference.should()))
                : Difference.of(path, difference.is(), difference.should());
    }

    /** Removes the object's kind and name from the path. */
    private static String withinObject(String path) {
        int object = path.startsWith("MachineDeployment ") ? path.indexOf(": ") : -1;
        return object < 0 ? path : path.substring(object + 2);
    }

    private static String hidden(String value) {
        return value.equals(Difference.ABSENT) ? value : HIDDEN;
    }

    private boolean plain(String path) {
        JsonNode value = wanted.tree();
        for (var name : path.split("[.\\[\\]]+")) {
            value = value.isArray() && name.chars().allMatch(Character::isDigit)
                    ? value.path(Integer.parseInt(name))
                    : value.path(name);
        }
        return value.isValueNode()
                && !SecretRef.looksLike(value.asText())
                && !value.asText().startsWith(FreeValue.REF);
    }
}
