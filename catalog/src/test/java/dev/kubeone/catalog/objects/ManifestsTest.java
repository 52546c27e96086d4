package dev.kubeone.catalog.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManifestsTest {
    private static final String CONFIG = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\n";

    private static List<String> keys(String text) {
        return Manifests.parse(text).stream().map(KubeObject::key).toList();
    }

    private static Object data(String value) {
        return Manifests.parse(CONFIG + "data: " + value + "\n")
                .get(0)
                .tree()
                .get("data")
                .toString();
    }

    @Test
    void everyDocumentIsAnObject() {
        var objects = Manifests.parse(CONFIG + "---\napiVersion: apps/v1\nkind: Deployment\n"
                + "metadata:\n  name: web\n  namespace: shop\n");

        assertThat(objects).extracting(KubeObject::key).containsExactly("/ConfigMap/c", "shop/Deployment/web");
        assertThat(objects).extracting(KubeObject::title).containsExactly("ConfigMap c", "Deployment shop/web");
        assertThat(objects.get(1).apiVersion()).isEqualTo("apps/v1");
    }

    @Test
    void threeDashesInATextAreText() {
        var text = CONFIG + "data:\n  a: |\n    one\n    ---\n    kind: Secret\n";

        assertThat(keys(text)).containsExactly("/ConfigMap/c");
        assertThat(Manifests.parse(text).get(0).tree().at("/data/a").asText()).isEqualTo("one\n---\nkind: Secret\n");
    }

    @Test
    void skipsEmptyDocumentsAndComments() {
        assertThat(keys("")).isEmpty();
        assertThat(keys("# nothing here\n")).isEmpty();
        assertThat(keys("---\n# a comment\n---\n\n--- # another\n" + CONFIG + "---\n"))
                .containsExactly("/ConfigMap/c");
    }

    @Test
    void objectsOfAListComeOneByOne() {
        assertThat(keys("apiVersion: v1\nkind: List\nitems:\n- "
                        + CONFIG.replace("\n", "\n  ").strip() + "\n"))
                .containsExactly("/ConfigMap/c");
        var typed = Manifests.parse("apiVersion: v1\nkind: ConfigMapList\nitems: [{metadata: {name: c}}]\n");
        assertThat(typed).extracting(KubeObject::kind).containsExactly("ConfigMap");
        assertThat(typed).extracting(KubeObject::apiVersion).containsExactly("v1");
    }

    @Test
    void linesMayEndAsOnWindowsAndKeysMayBeQuoted() {
        assertThat(keys("\uFEFF" + CONFIG.replace("\n", "\r\n") + "---\r\n'kind': \"Secret\" # quoted\r\n"
                        + "\"apiVersion\": 'v1'\r\nmetadata: {\"name\": s}\r\n"))
                .containsExactly("/ConfigMap/c", "/Secret/s");
    }

    @Test
    void jsonIsAManifestToo() {
        assertThat(keys("{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"name\":\"s\"}}"))
                .containsExactly("/Secret/s");
    }

    @Test
    void anchorsAndMergedMapsAreExpanded() {
        var tree = Manifests.parse(CONFIG + "x: &x {a: 1}\nw: *x\nz: {<<: *x, b: 2}\n")
                .get(0)
                .tree();

        assertThat(tree.get("w").toString()).isEqualTo("{\"a\":1}");
        assertThat(tree.get("z").toString()).isEqualTo("{\"a\":1,\"b\":2}");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {
                "0644, 420",
                "0x1F, 31",
                "yes, true",
                "off, false",
                "'yes', \"yes\"",
                "1e3, 1000",
                "y, true",
                "N, false",
                "yEs, \"yEs\"",
                "0o17, 15",
                "089, 89",
                "1_000, 1000",
                "-0b11, -3",
                "=, \"=\"",
                "1e400, \"1e400\"",
                "18446744073709551616, 1.8446744073709552E19",
                "!!str 1, \"1\"",
                "!vault 3, \"3\"",
                "~, null",
                "2024-01-31, \"2024-01-31\"",
                "2024-01-31T10:00:00Z, \"2024-01-31T10:00:00Z\"",
                "12:30, \"12:30\"",
                "1.10, 1.1",
                "18446744073709551615, 18446744073709551615",
                "v1.2.3, \"v1.2.3\"",
                "!!binary aGk=, \"hi\""
            })
    void scalarsMeanWhatTheyMeanToKubectl(String written, String read) {
        assertThat(data(written)).isEqualTo(read);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "just a text | document 2, line 5: expected an object, got a scalar",
                "- one | document 2, line 5: expected an object, got a list",
                "kind: A | document 2, line 5: apiVersion is required",
                "apiVersion: v1 | document 2, line 5: kind is required",
                "{apiVersion: v1, kind: A} | document 2, line 5: metadata.name is required",
                "{apiVersion: v1, kind: A, metadata: {name: [a]}} | document 2, line 5: metadata.name is required"
            })
    void reportsNonObjectWithDocumentAndLine(String document, String message) {
        assertThatThrownBy(() -> Manifests.parse(CONFIG + "---\n" + document + "\n"))
                .isInstanceOf(BadManifestException.class)
                .hasMessage(message);
    }

    @Test
    void reportsInvalidYamlWithLine() {
        assertThatThrownBy(() -> Manifests.parse(CONFIG + "---\na: b\nc: [\n"))
                .isInstanceOf(BadManifestException.class)
                .hasMessageStartingWith("document 2, line 7: invalid YAML: ");
        assertThatThrownBy(() -> Manifests.parse(CONFIG + "data:\n\ta: b\n"))
                .hasMessageStartingWith("document 1, line 5: invalid YAML: found character '\\t(TAB)'");
        assertThatThrownBy(() -> Manifests.parse("a: {{ .Values.b }}\n"))
                .hasMessageStartingWith("document 1, line 1: ");
        assertThatThrownBy(() -> Manifests.parse("a: .inf\n"))
                .hasMessageStartingWith("document 1, line 1: invalid YAML: ");
    }

    @Test
    void entriesAreAppliedInOrderAsInKubectl() {
        assertThat(data("{a: 1, a: 2}")).isEqualTo("{\"a\":2}");
        assertThat(data("{a: 1, <<: {a: 2}}")).isEqualTo("{\"a\":2}");
        assertThat(data("{<<: [{a: 1}, {a: 2, b: 3}]}")).isEqualTo("{\"a\":1,\"b\":3}");
    }

    @Test
    void numbersAndBooleansAreKeys() {
        assertThat(data("{9000: a, on: b, 1.0: c, 0x10: d}"))
                .isEqualTo("{\"9000\":\"a\",\"true\":\"b\",\"1\":\"c\",\"16\":\"d\"}");
    }

    @Test
    void tabsSeparateTokensAndAreKeptInText() {
        assertThat(data("\t{a:\t'b\tc',\n\td: [\n\t\t1\n\t]}\t# comment")).isEqualTo("{\"a\":\"b\\tc\",\"d\":[1]}");
    }

    @Test
    void readsIndentedAndConcatenatedJson() {
        var object = "{\n\t\"apiVersion\": \"v1\",\n\t\"kind\": \"Secret\",\n\t\"metadata\": {\"name\": \"%s\"}\n}\n";

        assertThat(keys(object.formatted("a") + object.formatted("b") + "---\n" + object.formatted("c") + "---\n"
                        + CONFIG))
                .containsExactly("/Secret/a", "/Secret/b", "/Secret/c", "/ConfigMap/c");
    }

    @Test
    void aWholeNumberInJsonIsAnInteger() {
        assertThat(Documents.parse("{\"port\": 80.0, \"ratio\": 0.5}").get(0).tree())
                .hasToString("{\"port\":80,\"ratio\":0.5}");
    }

    @Test
    void namesTheRemainsOfAWebPage() {
        assertThatThrownBy(() -> Manifests.parse("```yaml\n" + CONFIG)).hasMessageContaining("Markdown fence");
        assertThatThrownBy(() -> Manifests.parse("a:\u00A0b\n" + CONFIG)).hasMessageContaining("no-break space");
    }

    @Test
    void acceptsDirectivesEmptyListsAndLargeDocuments() {
        assertThat(keys("%YAML 1.1\n---\n" + CONFIG + "...\n")).containsExactly("/ConfigMap/c");
        assertThat(keys("apiVersion: v1\nkind: List\nitems:\n")).isEmpty();
        assertThat(keys(CONFIG + "data:\n  a: |\n" + ("    " + "x".repeat(95) + "\n").repeat(50_000)))
                .hasSize(1);
    }

    @Test
    void aliasesOfAliasesDoNotFillTheMemory() {
        var text = new StringBuilder(CONFIG + "l0: &l0 [x, x, x, x, x, x, x, x, x, x]\n");
        for (var n = 1; n < 10; n++) {
            var alias = "*l" + (n - 1);
            text.append("l" + n + ": &l" + n + " " + Collections.nCopies(10, alias) + "\n");
        }

        assertThatThrownBy(() -> Manifests.parse(text.toString())).hasMessageContaining("expands to more than");
        assertThatThrownBy(() -> Manifests.parse(CONFIG + "a: &a [*a]\n")).isInstanceOf(BadManifestException.class);
    }

    @Test
    void equalMeaningHasAnEqualDigest() {
        assertThat(Manifests.digest(Manifests.parse("# of mine\n" + CONFIG)))
                .isEqualTo(
                        Manifests.digest(Manifests.parse("apiVersion: 'v1'\nkind: ConfigMap\nmetadata:\n  name: c\n")))
                .isNotEqualTo(Manifests.digest(Manifests.parse(CONFIG + "data: {}\n")))
                .hasSize(64);
    }
}
