package dev.kubeone.catalog.components;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The upstream manifest that {@code lab compare} checks a component against, and the accepted differences from it.
 *
 * @param none why the component has no upstream manifest; "" if it has one
 * @param project URL of the upstream project
 * @param version the upstream version that was compared
 * @param license SPDX identifier of the upstream project's license
 * @param comparedWith URLs of the compared files, charts or kustomizations, each at a tag or commit
 * @param helmValues {@code --set} arguments with which an upstream chart is rendered
 * @param cluster fields added to the cluster manifest with which our component is rendered for the comparison; a
 *     null value removes a field
 */
public record Upstream(
        String none,
        String project,
        String version,
        String license,
        List<String> comparedWith,
        List<String> helmValues,
        Map<String, Object> cluster,
        List<Difference> differences) {
    public Upstream {
        none = none == null ? "" : none;
        project = project == null ? "" : project;
        version = version == null ? "" : version;
        license = license == null ? "" : license;
        comparedWith = comparedWith == null ? List.of() : List.copyOf(comparedWith);
        helmValues = helmValues == null ? List.of() : List.copyOf(helmValues);
        cluster = cluster == null ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(cluster));
        differences = differences == null ? List.of() : List.copyOf(differences);
    }

    /** Whether there is an upstream manifest to compare with. */
    public boolean exists() {
        return none.isEmpty();
    }

    /**
     * Something that upstream has and the component deliberately lacks.
     *
     * @param in where it is missing, by upstream's names: {@code ServiceAccount/a}, {@code Deployment/b/container}, or
     *     {@code Deployment/b} for the workload and any of its containers
     * @param missing what is missing, as {@code lab compare} prints it: {@code flag --v}
     */
    public record Difference(List<String> in, List<String> missing, String reason) {
        public Difference {
            in = List.copyOf(in);
            missing = List.copyOf(missing);
            if (in.isEmpty() || missing.isEmpty() || reason == null || reason.isBlank()) {
                throw new IllegalArgumentException("an upstream difference needs the fields in, missing and reason");
            }
        }
    }
}
