package dev.kubeone.manifests.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.schema.UpstreamFields;
import dev.kubeone.manifests.schema.YamlPath;
import dev.kubeone.model.fields.TextCheck;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.yaml.snakeyaml.Yaml;

class GeneratedManifestsTest {
    /** The only map with arbitrary keys whose values have fields. */
    private static final String REGISTRIES = "containerRuntime.containerd.registries";

    private static final int MANIFESTS = 800;

    /** Fields that validation always rejects. */
    private static final Set<String> NEVER_GOOD =
            Set.of("clusterNetwork.cni.weaveNet.encrypted", "features.dynamicAuditLog.enable");

    @ParameterizedTest
    @EnumSource(TextCheck.class)
    void everyTextPassesItsCheck(TextCheck check) {
        Random random = new Random(check.name().hashCode());

        for (int i = 0; i < 200; i++) {
            assertThat(GeneratedTexts.of(check, random)).matches(check::holds, check.toString());
        }
    }

    @Test
    void validManifestsCoverEveryKubeOneField() {
        Set<String> missing = UpstreamFields.leaves().stream()
                .filter(leaf -> !UpstreamFields.ignored(leaf) && !NEVER_GOOD.contains(leaf))
                .map(leaf -> leaf.replaceAll("(\\[\\]|\\{\\})$", ""))
                .collect(Collectors.toCollection(TreeSet::new));
        for (int seed = 0; seed < 3 * MANIFESTS && !missing.isEmpty(); seed++) {
            GeneratedManifests.text(new Random(seed), manifest -> !Collections.disjoint(patterns(manifest), missing))
                    .ifPresent(text -> missing.removeAll(patterns(new Yaml().load(text))));
        }

        assertThat(missing).isEmpty();
    }

    /** Returns the path patterns of all values in a document. */
    private static Set<String> patterns(Object document) {
        Set<String> seen = new HashSet<>();
        collect(document, YamlPath.ROOT, seen);
        return seen;
    }

    private static void collect(Object value, YamlPath path, Set<String> seen) {
        seen.add(path.pattern());
        if (value instanceof Map<?, ?> map) {
            boolean free = path.pattern().equals(REGISTRIES);
            map.forEach((key, below) -> {
                String name = String.valueOf(key);
                collect(below, free ? path.key(name) : path.child(name), seen);
            });
        } else if (value instanceof List<?> list) {
            list.forEach(item -> collect(item, path.item(0), seen));
        }
    }
}
