package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.components.ComponentCondition;
import dev.kubeone.manifests.fields.ClusterFields;
import dev.kubeone.manifests.gaps.Gaps;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.MapOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.ShapeField;
import dev.kubeone.manifests.schema.Type;
import dev.kubeone.manifests.schema.UpstreamFields;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.testing.Analysis;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Every manifest field that is not listed as a gap is implemented, so implementation code must read it. Code that only
 * parses, validates, compares, copies or writes manifests does not count.
 */
@Analysis
class CarriedOutTest {
    private static final Pattern ONLY_READS = Pattern.compile(
            "dev\\.kubeone\\.model\\.(manifest\\.(?!beside)[a-z]+|schema|terraform|credentials)(\\..*)?");
    private static final JavaClasses PRODUCT = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("dev.kubeone");

    /** Fields that take effect without their accessor being called. */
    private static final Map<String, String> ELSEWHERE = Map.of(
            "apiVersion", "the reader decides by it",
            "kind", "the reader decides by it",
            "caBundle", "becomes certificateAuthority.bundle when defaults are filled",
            "cloudProvider.none", "there is nothing to do for it",
            "clusterNetwork.cni.external", "there is nothing to do for it",
            "clusterNetwork.kubeProxy.iptables", "is what kube-proxy does without ipvs",
            "operatingSystemManager.enableNonRootDeviceOwnership", "the template of its component gives the flag");

    /** {@code MachineDeployments} copies these fields as a tree, and its golden file covers them. */
    private static final String WORKER_SETS = "dynamicWorkers[].";

    @Test
    void everyImplementedFieldIsRead() {
        Map<String, JavaMethod> accessors = new TreeMap<>();
        collect(KubeOneCluster.class, ClusterFields.SHAPE, "", accessors);
        Set<String> carriedOut = new HashSet<>(accessors.keySet());
        carriedOut.removeIf(path -> Gaps.cover(path) || UpstreamFields.ignored(path) || ELSEWHERE.containsKey(path));
        carriedOut.removeIf(path -> path.startsWith(WORKER_SETS));
        // Each catalog component declares the field that enables it, and WantedComponents looks it up in the manifest.
        var wanted = ComponentCatalog.bundled().components().stream()
                .flatMap(component -> component.conditions().stream())
                .map(ComponentCondition::field)
                .collect(Collectors.toSet());
        assertThat(wanted)
                .as("components are wanted by fields, or blocks with fields, that are no gap")
                .noneMatch(Gaps::cover)
                .allMatch(path -> accessors.keySet().stream().anyMatch(field -> (field + ".").startsWith(path + ".")));
        carriedOut.removeAll(wanted);

        assertThat(carriedOut).hasSizeGreaterThan(100);
        assertThat(carriedOut.stream().sorted())
                .allSatisfy(path -> assertThat(isAskedFor(accessors.get(path)) || isInATemplate(path))
                        .as("somebody asks for " + path)
                        .isTrue());
    }

    private static void collect(Class<?> type, Shape<?> shape, String path, Map<String, JavaMethod> accessors) {
        RecordComponent[] components = type.getRecordComponents();
        for (int i = 0; i < components.length; i++) {
            // This last component is not a field: it records whether the manifest has one.
            if (components[i].getName().equals("explicit")) {
                continue;
            }
            ShapeField field = shape.fields().get(i);
            String here = (path.isEmpty() ? "" : path + ".") + field.name() + suffix(field.type());
            Shape<?> below = Shape.in(field.type());
            if (below == null || below.fields().isEmpty()) {
                accessors.put(
                        here,
                        PRODUCT.get(type).getMethod(components[i].getAccessor().getName()));
            } else {
                collect(recordIn(components[i]), below, here, accessors);
            }
        }
    }

    /**
     * Returns whether the field is used in a template of the component that its enclosing block enables, or of a
     * dependency.
     */
    private static boolean isInATemplate(String path) {
        var name = "." + path.substring(path.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        return ComponentCatalog.bundled().components().stream()
                .filter(component ->
                        component.conditions().stream().anyMatch(condition -> path.startsWith(condition.field() + ".")))
                .flatMap(component -> Stream.concat(
                        Stream.of(component),
                        component.needs().stream().flatMap(need -> ComponentCatalog.bundled().find(need).stream())))
                .flatMap(component -> component.manifests().values().stream())
                .anyMatch(template -> template.toLowerCase(Locale.ROOT).contains(name));
    }

    /** Returns whether implementation code calls the accessor, directly or indirectly. */
    private static boolean isAskedFor(JavaCodeUnit accessor) {
        Set<JavaCodeUnit> seen = new HashSet<>(List.of(accessor));
        seen.addAll(ownMethods(accessor));
        accessor.getOwner()
                .getAllRawInterfaces()
                .forEach(type -> type.tryGetMethod(accessor.getName()).ifPresent(seen::add));
        ArrayDeque<JavaCodeUnit> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            JavaCodeUnit called = open.pop();
            for (JavaCodeUnit caller : callers(called).toList()) {
                String place = caller.getOwner().getPackageName();
                boolean copies = caller.getOwner().getSimpleName().endsWith("Builder");
                if (copies || ONLY_READS.matcher(place).matches()) {
                    continue;
                }
                if (!place.equals("dev.kubeone.model.manifest")) {
                    return true;
                }
                if (seen.add(caller)) {
                    open.push(caller);
                }
            }
        }
        return false;
    }

    /** A record's methods can read the field without the accessor. */
    private static Set<JavaCodeUnit> ownMethods(JavaCodeUnit accessor) {
        return accessor.getOwner().getField(accessor.getName()).getAccessesToSelf().stream()
                .map(access -> access.getOrigin())
                .filter(JavaMethod.class::isInstance)
                .collect(Collectors.toSet());
    }

    private static Stream<JavaCodeUnit> callers(JavaCodeUnit called) {
        return called.getAccessesToSelf().stream().map(access -> access.getOrigin());
    }

    private static String suffix(Type<?> type) {
        return type instanceof ListOf<?> ? "[]" : type instanceof MapOf<?> ? "{}" : "";
    }

    private static Class<?> recordIn(RecordComponent component) {
        if (component.getGenericType() instanceof ParameterizedType generic) {
            java.lang.reflect.Type[] arguments = generic.getActualTypeArguments();
            return (Class<?>) arguments[arguments.length - 1];
        }
        return component.getType();
    }
}
