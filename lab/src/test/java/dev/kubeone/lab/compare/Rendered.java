package dev.kubeone.lab.compare;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.objects.KubeObject;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The objects of a catalog component, rendered as {@code lab compare} does. */
record Rendered(List<KubeObject> objects) {
    static final Path EXAMPLES = Path.of("../docs/examples");
    private static final String NAMESPACE = "kube-system";

    static Rendered of(String component) {
        return of(component, "{}");
    }

    /** @param fields YAML that is merged into the cluster manifest */
    static Rendered of(String name, String fields) {
        var component = ComponentCatalog.bundled().find(name).orElseThrow();
        try {
            var merged = new HashMap<>(component.upstream().cluster());
            merged.putAll(new YAMLMapper().readValue(fields, new TypeReference<Map<String, Object>>() {}));
            return new Rendered(new ComponentRenderer(EXAMPLES).render(component, merged));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(fields, e);
        }
    }

    List<Workload> workloads() {
        return Workload.in(objects, NAMESPACE);
    }

    /** @param kindAndName {@code ConfigMap/canal-config} */
    JsonNode object(String kindAndName) {
        return objects.stream()
                .filter(object -> object.key().endsWith("/" + kindAndName))
                .findFirst()
                .orElseThrow()
                .tree();
    }

    Container container(String name) {
        return workloads().stream()
                .flatMap(workload -> workload.containers().stream())
                .filter(container -> container.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    boolean allows(String account, Permission permission) {
        return new Rbac(objects, NAMESPACE).allows(Subject.serviceAccount(NAMESPACE, account), permission);
    }
}
