package dev.kubeone.manifests.generated;

import dev.kubeone.manifests.fields.ClusterFields;
import dev.kubeone.manifests.reading.ManifestProblem;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.yaml.YamlPlace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.yaml.snakeyaml.Yaml;

/**
 * Generates valid manifests from the field tables, using any value that a field's type accepts. Fields that fail
 * cross-field validation are removed, so the generator does not need to duplicate the rules.
 */
public final class GeneratedManifests {
    private static final int MOST_REPAIRS = 150;

    /** After this many repairs, whole blocks are removed, because some need fields that a minimal manifest lacks. */
    private static final int ENOUGH_REPAIRS = 60;

    private static final Set<String> LEAST =
            Set.of("apiVersion", "kind", "name", "versions", "cloudProvider", "controlPlane");

    private final Random random;
    private final Map<String, Object> manifest;

    private GeneratedManifests(Random random) {
        this.random = random;
        manifest = cast(new GeneratedValues(random).of(ClusterFields.SHAPE));
    }

    public static String text(Random random) {
        return text(random, manifest -> true).orElseThrow();
    }

    /** Gives up as soon as the manifest is no longer wanted, which saves the remaining repairs. */
    static Optional<String> text(Random random, Predicate<Map<String, Object>> wanted) {
        return new GeneratedManifests(random).good(wanted);
    }

    private Optional<String> good(Predicate<Map<String, Object>> wanted) {
        manifest.put("apiVersion", "kubeone.k8c.io/v1beta2");
        manifest.put("kind", "KubeOneCluster");
        alone("cloudProvider", manifest);
        if (manifest.get("clusterNetwork") instanceof Map<?, ?> network) {
            alone("cni", cast(network));
        }
        for (int repairs = 0; repairs < MOST_REPAIRS; repairs++) {
            least();
            if (!wanted.test(manifest)) {
                return Optional.empty();
            }
            String text = new Yaml().dump(manifest);
            List<ManifestProblem> problems =
                    ManifestReader.of(text).named("f").read().problems();
            if (problems.isEmpty()) {
                return Optional.of(text);
            }
            boolean removed = repairs < ENOUGH_REPAIRS && removedSome(problems);
            if (!removed && !manifest.keySet().removeAll(aBlock())) {
                manifest.keySet().removeAll(Set.of("cloudProvider", "controlPlane"));
            }
        }
        throw new IllegalStateException("rules still refuse\n" + new Yaml().dump(manifest));
    }

    /** Keeps only one of a mapping's mutually exclusive blocks. */
    private void alone(String name, Map<String, Object> parent) {
        if (parent.get(name) instanceof Map<?, ?> block) {
            List<String> rivals = block.entrySet().stream()
                    .filter(entry -> entry.getValue() instanceof Map)
                    .map(entry -> String.valueOf(entry.getKey()))
                    .toList();
            if (!rivals.isEmpty()) {
                String chosen = GeneratedTexts.pick(random, rivals);
                block.keySet().removeIf(key -> rivals.contains(String.valueOf(key)) && !chosen.equals(key));
            }
        }
    }

    /** Adds the required fields. */
    private void least() {
        manifest.putIfAbsent("name", "generated");
        manifest.putIfAbsent("versions", new LinkedHashMap<>(Map.of("kubernetes", "1.34.4")));
        manifest.computeIfAbsent("cloudProvider", absent -> new LinkedHashMap<>(Map.of("none", Map.of())));
        Map<String, Object> controlPlane =
                cast(manifest.computeIfAbsent("controlPlane", absent -> new LinkedHashMap<>()));
        if (controlPlane.values().stream().allMatch(List.of()::equals)) {
            List<Object> hosts = new ArrayList<>();
            hosts.add(new LinkedHashMap<>(Map.of("publicAddress", "198.51.100.1")));
            controlPlane.put("hosts", hosts);
        }
    }

    private List<String> aBlock() {
        List<String> blocks = manifest.keySet().stream()
                .filter(block -> !LEAST.contains(block))
                .toList();
        return blocks.isEmpty() ? blocks : List.of(GeneratedTexts.pick(random, blocks));
    }

    /** Removes about half of the rejected fields, because both sides of a conflict are reported. */
    private boolean removedSome(List<ManifestProblem> problems) {
        boolean removed = false;
        for (int i = problems.size() - 1; i >= 0; i--) {
            if (i == 0 || random.nextBoolean()) {
                removed |= removed(problems.get(i).path());
            }
        }
        return removed;
    }

    /** Removes the value at a path or, if it is absent, its nearest existing ancestor. */
    private boolean removed(String path) {
        List<YamlPlace> places = new ArrayList<>();
        places(manifest, YamlPlace.TOP, places);
        Optional<YamlPlace> nearest = places.stream()
                .filter(place -> covers(place.path().text(), path))
                .max(Comparator.comparingInt(place -> place.steps().size()));
        nearest.ifPresent(this::remove);
        return nearest.isPresent();
    }

    private void remove(YamlPlace at) {
        Object parent = manifest;
        for (Object step : at.parent().steps()) {
            parent = step instanceof Integer index ? ((List<?>) parent).get(index) : ((Map<?, ?>) parent).get(step);
        }
        Object last = at.steps().get(at.steps().size() - 1);
        if (last instanceof Integer index) {
            ((List<?>) parent).remove(index.intValue());
        } else {
            ((Map<?, ?>) parent).remove(last);
        }
    }

    private static boolean covers(String place, String path) {
        boolean within = path.startsWith(place) && path.length() > place.length();
        return path.equals(place) || (within && ".[".indexOf(path.charAt(place.length())) >= 0);
    }

    private static void places(Object value, YamlPlace at, List<YamlPlace> places) {
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, below) -> place(below, at.child(key), places));
        } else if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                place(list.get(i), at.child(i), places);
            }
        }
    }

    private static void place(Object value, YamlPlace at, List<YamlPlace> places) {
        places.add(at);
        places(value, at, places);
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> cast(Object mapping) {
        return (Map<String, Object>) mapping;
    }
}
