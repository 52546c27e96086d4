package dev.kubeone.manifests.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.fields.ClusterFields;
import dev.kubeone.manifests.golden.ReadingCases;
import dev.kubeone.manifests.reading.ManifestProblem;
import dev.kubeone.manifests.schema.ListOf;
import dev.kubeone.manifests.schema.MapOf;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.ShapeField;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RuleFieldsTest {
    private static final Path FOLDERS = ReadingCases.ROOT.resolve("rules");
    private static final List<String> FIELDS = fields(ClusterFields.SHAPE, "");

    static List<Rule> rules() {
        return Rules.all();
    }

    @ParameterizedTest
    @MethodSource("rules")
    void rulesNameExistingFields(Rule rule) {
        assertThat(rule.fields()).isNotEmpty().doesNotHaveDuplicates().isSubsetOf(FIELDS);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void rulesReportAtTheirOwnFields(Rule rule) {
        List<String> reported = ReadingCases.manifests(FOLDERS.resolve(rule.name())).stream()
                .flatMap(RuleFieldsTest::reported)
                .toList();

        assertThat(reported)
                .isNotEmpty()
                .allSatisfy(path -> assertThat(rule.fields()).anyMatch(field -> isOf(path, field)));
    }

    private static Stream<String> reported(Path manifest) {
        var reading = ReadingCases.read(manifest);
        // Format: "f:1:2: a.path: message"
        Stream<String> warned = reading.warnings().stream().map(warning -> warning.split(": ", 3)[1]);
        return Stream.concat(reading.problems().stream().map(ManifestProblem::path), warned);
    }

    /** Returns whether the path refers to the field, a descendant or the enclosing block. */
    private static boolean isOf(String path, String field) {
        int dot = field.lastIndexOf('.');
        return regex(field).matcher(path).lookingAt()
                || (dot > 0 && regex(field.substring(0, dot)).matcher(path).matches());
    }

    private static Pattern regex(String pattern) {
        String quoted = pattern.replace(".", "\\.")
                .replace("[]", "\\[[0-9]+]")
                .replace("{}", "(\\.[A-Za-z0-9_-]+|\\[\"[^\"]*\"])");
        return Pattern.compile(quoted + "(?![A-Za-z0-9])");
    }

    private static List<String> fields(Shape<?> shape, String path) {
        List<String> all = new ArrayList<>();
        for (ShapeField field : shape.fields()) {
            String here = path + (path.isEmpty() ? "" : ".") + field.name();
            all.add(here);
            Shape<?> inner = Shape.in(field.type());
            String items = field.type() instanceof ListOf<?> ? "[]" : field.type() instanceof MapOf<?> ? "{}" : "";
            all.addAll(inner == null ? List.of() : fields(inner, here + items));
        }
        return all;
    }
}
