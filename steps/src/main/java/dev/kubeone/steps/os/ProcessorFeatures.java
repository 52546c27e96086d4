package dev.kubeone.steps.os;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** An image that needs instructions which a processor lacks only crashes, with the cause in its container's log. */
final class ProcessorFeatures {
    private ProcessorFeatures() {}

    /** The flags to look for, separated by spaces. */
    static String ofAllComponents() {
        return ComponentCatalog.bundled().components().stream()
                .flatMap(component -> component.amd64Flags().stream())
                .distinct()
                .collect(Collectors.joining(" "));
    }

    static Optional<Problem> missing(ClusterView view, HostView host) {
        var lacks = OsCheck.OS.of(host).missingCpuFlags();
        return lacks.isEmpty()
                ? Optional.empty()
                : WantedComponents.of(view.manifest()).stream()
                        .flatMap(component -> problem(component, lacks).stream())
                        .findFirst();
    }

    private static Optional<Problem> problem(Component component, List<String> lacks) {
        var missing = component.amd64Flags().stream().filter(lacks::contains).toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Problem.of(
                        component.name() + " needs processor features that the host lacks: "
                                + String.join(", ", missing),
                        "give the virtual machine a newer processor model, such as QEMU's host or Nehalem, or choose an alternative to "
                                + component.wanted());
    }
}
