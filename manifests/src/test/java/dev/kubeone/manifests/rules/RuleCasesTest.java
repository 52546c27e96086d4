package dev.kubeone.manifests.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.manifests.fields.ClusterDefaults;
import dev.kubeone.manifests.fields.ClusterFields;
import dev.kubeone.manifests.golden.ReadingCases;
import dev.kubeone.manifests.reading.ManifestProblem;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.Type;
import dev.kubeone.manifests.schema.YamlPath;
import dev.kubeone.manifests.schema.YamlTree;
import dev.kubeone.model.fields.NumberCheck;
import dev.kubeone.model.fields.TextCheck;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each rule and check has a directory of manifests. Those named {@code good…} satisfy it; the others violate it. */
class RuleCasesTest {
    private static final Path RULES = ReadingCases.ROOT.resolve("rules");
    private static final Path CHECKS = ReadingCases.ROOT.resolve("checks");

    static List<Path> folders() throws IOException {
        return Stream.concat(in(RULES).stream(), in(CHECKS).stream()).toList();
    }

    private static List<Path> in(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    static List<String> rules() {
        return Rules.all().stream().map(Rule::name).toList();
    }

    /** The checks of fleet files have their cases in the tests of those. */
    static Map<String, String> checks() {
        Map<String, String> checks = new TreeMap<>();
        Arrays.stream(TextCheck.values())
                .filter(c -> !Set.of(TextCheck.ANY, TextCheck.ANNOTATION, TextCheck.SPAN, TextCheck.CLUSTERS_OR_NONE)
                        .contains(c))
                .forEach(c -> checks.put(camel(c.name()), c.expects()));
        Arrays.stream(NumberCheck.values()).forEach(c -> checks.put(camel(c.name()), c.expects()));
        return checks;
    }

    @Test
    void everyRuleAndEveryCheckHasItsCases() throws IOException {
        assertThat(in(RULES)).extracting(f -> f.getFileName().toString()).containsExactlyInAnyOrderElementsOf(rules());
        assertThat(in(CHECKS))
                .extracting(f -> f.getFileName().toString())
                .containsExactlyInAnyOrderElementsOf(checks().keySet());
    }

    @ParameterizedTest
    @MethodSource("folders")
    void everyRuleAndEveryCheckIsBrokenByACase(Path folder) {
        assertThat(ReadingCases.manifests(folder)).anyMatch(file -> !isGood(file));
    }

    @Test
    void everyRuleOfKubeOneHasACounterpartOrAReason() throws IOException {
        Map<String, String> table = new TreeMap<>();
        Files.readAllLines(ReadingCases.ROOT.resolve("rules-of-kubeone.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(": ", 2))
                .forEach(row -> assertThat(table.put(row[0], row[1])).as(row[0]).isNull());
        Set<String> ours =
                Stream.concat(rules().stream(), checks().keySet().stream()).collect(Collectors.toSet());

        assertThat(table).containsOnlyKeys(numbersOfKubeOne());
        table.forEach((number, row) -> Stream.of(row.startsWith("- ") ? new String[0] : row.split(", "))
                .forEach(name -> assertThat(
                                name.startsWith("required ")
                                        ? isRequired(ClusterFields.SHAPE, name.substring("required ".length()))
                                        : ours.contains(name))
                        .as(number + " " + name)
                        .isTrue()));
    }

    /** Returns the KubeOne rule numbers V1 to V59, including their lettered parts. */
    private static List<String> numbersOfKubeOne() {
        return Stream.concat(
                        IntStream.rangeClosed(1, 59)
                                .filter(number -> number != 44 && number != 45)
                                .mapToObj(number -> "V" + number),
                        Stream.of(
                                "V21b", "V27b", "V44a", "V44b", "V44c", "V44d", "V44e", "V45a", "V45b", "V45c", "V45d",
                                "V45e", "V45f"))
                .toList();
    }

    private static boolean isRequired(Type<?> type, String path) {
        if (type instanceof ListOf<?> list) {
            return isRequired(list.item(), path);
        }
        String[] words = path.split("(\\[])?\\.", 2);
        return ((Shape<?>) type)
                .fields().stream()
                        .filter(field -> field.name().equals(words[0]))
                        .anyMatch(field -> words.length == 1 ? field.required() : isRequired(field.type(), words[1]));
    }

    @ParameterizedTest
    @MethodSource("folders")
    void readingTellsWhatIsExpected(Path folder) throws IOException {
        ReadingCases.check(folder);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void everyBadCaseBreaksItsRuleAndNoOther(String rule) throws IOException {
        for (Path file : ReadingCases.manifests(RULES.resolve(rule))) {
            assertThat(brokenRules(file)).as(file.toString()).isEqualTo(isGood(file) ? List.of() : List.of(rule));
        }
    }

    @ParameterizedTest
    @MethodSource("checkNames")
    void everyBadCaseFailsItsCheckAndNothingElse(String name) {
        for (Path file : ReadingCases.manifests(CHECKS.resolve(name))) {
            List<ManifestProblem> problems = ReadingCases.read(file).problems();
            assertThat(problems.isEmpty()).as(file.toString()).isEqualTo(isGood(file));
            assertThat(problems).allMatch(p -> p.message().contains(checks().get(name)));
        }
    }

    static List<String> checkNames() {
        return List.copyOf(checks().keySet());
    }

    private static boolean isGood(Path file) {
        return file.getFileName().toString().startsWith("good");
    }

    private static List<String> brokenRules(Path file) throws IOException {
        Diagnostics diagnostics = new Diagnostics(secret -> ManifestReader.UNSEALED);
        KubeOneCluster cluster = YamlTree.parse(Files.readString(file), diagnostics)
                .map(root -> ClusterFields.SHAPE.read(root, YamlPath.ROOT, diagnostics))
                .map(read -> ClusterDefaults.filled(read, KubernetesReleases.bundled()))
                .orElseThrow();
        assertThat(diagnostics.problems()).as("the values alone are good").isEmpty();
        return Rules.all().stream()
                .filter(rule -> breaks(cluster, rule))
                .map(Rule::name)
                .toList();
    }

    private static boolean breaks(KubeOneCluster cluster, Rule rule) {
        Diagnostics diagnostics = new Diagnostics();
        rule.check(cluster, diagnostics);
        return !diagnostics.problems().isEmpty() || !diagnostics.warnings().isEmpty();
    }

    private static String camel(String constant) {
        return Arrays.stream(constant.split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }
}
