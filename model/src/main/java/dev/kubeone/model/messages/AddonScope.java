package dev.kubeone.model.messages;

import dev.kubeone.model.plan.Subject;
import java.util.List;

/**
 * The option that limits which addons a reconcile applies. See {@link RunOptions}.
 *
 * @param onlyAddons the subjects of the steps: components, Helm releases and {@link #DIRECTORY}; empty for all
 */
public record AddonScope(List<String> onlyAddons) {
    /** The addons of the user's directory are applied together, before or after the Helm releases. */
    public static final List<String> DIRECTORY = List.of("user-addons", "user-addons.after-releases");

    public AddonScope {
        onlyAddons = List.copyOf(onlyAddons);
    }

    public boolean includes(Subject subject) {
        return onlyAddons.isEmpty()
                || (subject.kind() == Subject.Kind.COMPONENT && onlyAddons.contains(subject.name()));
    }
}
