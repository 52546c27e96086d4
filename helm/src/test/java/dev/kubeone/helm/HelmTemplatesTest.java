package dev.kubeone.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.catalog.templates.BadTemplateException;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Verifies that templates follow Go, sprig and Helm semantics. */
class HelmTemplatesTest {
    private static final Map<String, ?> DATA = Map.of("Params", Map.of("a", "1", "list", "x,y"), "Config", Map.of());

    private static String render(String text) {
        return new HelmTemplates().render(Map.of("a.yaml", text), DATA).get("a.yaml");
    }

    @Test
    void dotAndDollarAreTheData() {
        assertThat(render(
                        "a: {{ .Params.a }}{{ range splitList \",\" .Params.list }} {{ . }}{{ $.Params.a }}{{ end }}"))
                .isEqualTo("a: 1 x1 y1");
    }

    @Test
    void filesMayDefineTemplates() {
        assertThat(render("{{ define \"t\" }}<{{ . }}>{{ end }}{{ template \"t\" .Params.a }}{{ include \"t\" 2 }}"))
                .isEqualTo("<1><2>");
    }

    @Test
    void documentsAndTheirOrderStay() {
        var text = "kind: B\n---\nkind: A # {{ .Params.a }}\n--- \nx: \"{{ \"<&>\" }}\"\n";

        assertThat(render(text)).isEqualTo(text.replace("{{ .Params.a }}", "1").replace("{{ \"<&>\" }}", "<&>"));
    }

    @Test
    void missingValuesAreEmpty() {
        assertThat(render("[{{ .Params.none }}]")).isEqualTo("[]");
    }

    @Test
    void leavesPlainTextUnchanged() {
        assertThat(render("a: }} <no value>")).isEqualTo("a: }} <no value>");
    }

    @Test
    void anErrorNamesFileAndLineAndWhatWasMissing() {
        assertFault(() -> render("\n\na: {{ .Config.Nothing.Here }}"), "line 3: <.Config.Nothing.Here>: nil pointer");
        assertFault(() -> render("\n{{ required \"set params.key\" .Params.key }}"), "line 2: set params.key");
        assertFault(() -> render("\n{{ nofunc }}"), "line 2: function \"nofunc\" not defined");
        assertFault(() -> render("\n{{ if }}"), "line 2: missing value for if");
    }

    @Test
    void anErrorNamesItsFileAmongOthers() {
        var files = Map.of("0.yaml", "{{ 0 }}\n\n", "a.yaml", "{{ fail \"stop\" }}", "z.yaml", "{{ 1 }}");

        assertFault(() -> new HelmTemplates().render(files, DATA), "line 1: stop");
    }

    private static void assertFault(ThrowingCallable call, String message) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        BadTemplateException.class, e -> assertThat(e.file()).isEqualTo("a.yaml"))
                .hasMessageStartingWith(message);
    }
}
