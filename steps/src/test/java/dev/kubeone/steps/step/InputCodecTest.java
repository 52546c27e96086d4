package dev.kubeone.steps.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.model.manifest.Taint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class InputCodecTest {
    enum Way {
        quick,
        slow
    }

    public record Shared(String binDir, Optional<String> cniUrl) {}

    public record Inputs(
            String kubernetesVersion,
            int atOnce,
            long limitSeconds,
            boolean last,
            Way way,
            Optional<Integer> members,
            List<String> nodes,
            Map<String, String> labels,
            List<Taint> taints,
            Shared shared,
            InputFamily registry,
            InputFamily registryAuth) {}

    private static final Inputs INPUTS = new Inputs(
            "1.34.4",
            2,
            60,
            true,
            Way.slow,
            Optional.of(3),
            List.of("cp-1", "w-1"),
            Map.of("tier", "web"),
            List.of(new Taint("a", "", "NoSchedule")),
            new Shared("/usr/bin", Optional.empty()),
            InputFamily.numbered(List.of("one", "two")),
            new InputFamily(Map.of("0__USERNAME", "env:NAME")));

    private static final Map<String, String> TEXTS = Map.ofEntries(
            Map.entry("KUBERNETES_VERSION", "1.34.4"),
            Map.entry("AT_ONCE", "2"),
            Map.entry("LIMIT_SECONDS", "60"),
            Map.entry("LAST", "true"),
            Map.entry("WAY", "slow"),
            Map.entry("MEMBERS", "3"),
            Map.entry("NODES", "cp-1 w-1"),
            Map.entry("LABELS", "{\"tier\":\"web\"}"),
            Map.entry("TAINTS", "[{\"key\":\"a\",\"value\":\"\",\"effect\":\"NoSchedule\"}]"),
            Map.entry("BIN_DIR", "/usr/bin"),
            Map.entry("REGISTRY_0", "one"),
            Map.entry("REGISTRY_1", "two"),
            Map.entry("REGISTRY_AUTH_0__USERNAME", "env:NAME"));

    @Test
    void componentsAreVariables() {
        assertThat(InputCodec.write(INPUTS)).isEqualTo(TEXTS);
    }

    @Test
    void whatWasWrittenIsReadAndWhatIsUnknownIsIgnored() {
        var texts = new TreeMap<>(TEXTS);
        texts.put("OF_ANOTHER_VERSION", "x");
        assertThat(InputCodec.read(Inputs.class, texts, "cp-1/Step")).isEqualTo(INPUTS);
    }

    @Test
    void noWordsAreAnEmptyList() {
        var texts = new TreeMap<>(TEXTS);
        texts.put("NODES", "");
        assertThat(InputCodec.read(Inputs.class, texts, "cp-1/Step").nodes()).isEmpty();
    }

    @Test
    void aMissingInputIsNamedWithItsStep() {
        var texts = new TreeMap<>(TEXTS);
        texts.remove("BIN_DIR");
        assertThatThrownBy(() -> InputCodec.read(Inputs.class, texts, "cp-1/Step"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("cp-1/Step was planned without the input BIN_DIR");
    }

    @Test
    void reportsNonNumericInputWithStep() {
        var texts = new TreeMap<>(TEXTS);
        texts.put("AT_ONCE", "many");
        assertThatThrownBy(() -> InputCodec.read(Inputs.class, texts, "cp-1/Step"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("cp-1/Step was planned with an invalid value for the input AT_ONCE");
    }

    public record Later(Optional<List<String>> objects) {}

    @Test
    void wordsThatMayBeAbsentAreWordsToo() {
        var later = new Later(Optional.of(List.of("a", "b")));
        assertThat(InputCodec.write(later)).containsExactly(Map.entry("OBJECTS", "a b"));
        assertThat(InputCodec.read(Later.class, Map.of("OBJECTS", "a b"), "cluster/Step"))
                .isEqualTo(later);
        assertThat(InputCodec.read(Later.class, Map.of(), "cluster/Step")).isEqualTo(new Later(Optional.empty()));
    }
}
