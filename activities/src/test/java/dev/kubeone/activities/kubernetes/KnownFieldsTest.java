package dev.kubeone.activities.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.helm.HelmTemplates;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.addons.objects.ProviderExamples;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Detects unknown fields, which an API server would reject, without running an API server. */
class KnownFieldsTest {
    private static final KubernetesSerialization KUBERNETES = new KubernetesSerialization();

    /** Omits fields that the Kubernetes types do not declare. */
    private static final JsonMapper KNOWN = JsonMapper.builder()
            .annotationIntrospector(new JacksonAnnotationIntrospector() {
                private static final long serialVersionUID = 1;

                @Override
                public Boolean hasAnyGetter(Annotated getter) {
                    return false;
                }
            })
            .build();

    static List<String> providers() {
        return ProviderExamples.names();
    }

    @ParameterizedTest
    @MethodSource("providers")
    void componentsHaveNoUnknownFields(String provider) {
        assertThat(unknown(ProviderExamples.manifest(provider, "1.34.4", ""))).isEmpty();
    }

    @Test
    void namedAddonsHaveNoUnknownFields() {
        assertThat(unknown(ProviderExamples.addons(""))).isEmpty();
    }

    private static List<String> unknown(KubeOneCluster manifest) {
        var unknown = new ArrayList<String>();
        new Components(new HelmTemplates())
                .of(manifest, FileBundle.EMPTY).stream()
                        .flatMap(set -> set.objects().stream())
                        .forEach(object -> collect(object, unknown));
        return unknown;
    }

    @Test
    void detectsAnUnknownField() {
        var unknown = new ArrayList<String>();
        collect(
                Manifests.parse("{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {replica: 1}}")
                        .get(0),
                unknown);

        assertThat(unknown).containsExactly("Deployment a.spec.replica");
    }

    private static void collect(KubeObject object, List<String> unknown) {
        Object typed = KUBERNETES.unmarshal(object.json());
        if (!(typed instanceof GenericKubernetesResource)) {
            compare(object.title(), object.tree(), KNOWN.valueToTree(typed), unknown);
        }
    }

    private static void compare(String path, JsonNode given, JsonNode known, List<String> unknown) {
        if (given.isValueNode() || given.isEmpty()) {
            return;
        }
        if (given.isArray()) {
            for (var n = 0; n < given.size(); n++) {
                compare(path + "[" + n + "]", given.get(n), known.path(n), unknown);
            }
            return;
        }
        given.properties().forEach(field -> {
            var name = path + "." + field.getKey();
            var there = known.path(field.getKey());
            if (there.isMissingNode() && !field.getValue().isNull() && !isEmpty(field.getValue())) {
                unknown.add(name);
            } else {
                compare(name, field.getValue(), there, unknown);
            }
        });
    }

    private static boolean isEmpty(JsonNode value) {
        return value.isContainerNode() && value.isEmpty();
    }
}
