package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Kubernetes manifests must be read with a parser, never with regular expressions. */
class ManifestsAreParsedTest {
    /** Matches code that handles objects and therefore must not use regular expressions. */
    private static final Pattern HANDLES_OBJECTS = Pattern.compile(
            "\\bKubeObject\\b|package dev\\.kubeone\\.(catalog\\.(objects|components)|steps\\.addons);");

    private static final Pattern MATCHES =
            Pattern.compile("java\\.util\\.regex|\\.(matches|replaceAll|replaceFirst)\\((?!\\()");

    /** Matches a regular expression for an object field, in any class. */
    private static final Pattern FIELD_BY_PATTERN =
            Pattern.compile("compile\\(\\s*\"[^\"]*\\b(apiVersion|kind|image|metadata)[\"'\\[\\]?]*(\\\\\\\\s\\*)?:");

    private static List<Path> sources() throws IOException {
        var sources = new ArrayList<Path>();
        try (var modules = Files.list(Path.of(".."))) {
            for (var module : modules.map(each -> each.resolve("src/main/java")).toList()) {
                if (Files.isDirectory(module)) {
                    sources.addAll(sources(module));
                }
            }
        }
        return sources;
    }

    /** A template is not valid YAML until a worker renders it, so the client extracts what it can from the text. */
    private static final Set<String> OF_TEMPLATES = Set.of("TemplateText.java", "TemplateFunctions.java");

    /** Parts of the parser, which match its tokens: numbers and document separators. */
    private static final Set<String> OF_THE_PARSER = Set.of("Documents.java", "PlainScalars.java", "YamlToJson.java");

    private static List<Path> sources(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java")
                            && !OF_TEMPLATES.contains(file.getFileName().toString()))
                    .toList();
        }
    }

    @Test
    void noPatternReadsObjects() throws IOException {
        var handling = 0;
        for (var source : sources()) {
            var text = Files.readString(source);
            if (HANDLES_OBJECTS.matcher(text).find()
                    && !OF_THE_PARSER.contains(source.getFileName().toString())) {
                handling++;
                assertThat(MATCHES.matcher(text).results().map(match -> match.group()))
                        .as(source.toString())
                        .isEmpty();
            }
            assertThat(FIELD_BY_PATTERN.matcher(text).results().map(match -> match.group()))
                    .as(source.toString())
                    .isEmpty();
        }
        assertThat(handling).isGreaterThan(15);
    }

    @Test
    void thePatternsThatOnceReadThemWouldBeFound() {
        assertThat(List.of(
                        "Pattern.compile(\"(?m)^\\\\s*(?:- )?image:\\\\s*[\\\"']?([^\\\\s]+)\")",
                        "Pattern.compile(\"(?m)^kind:\\\\s*DaemonSet\\\\s*$\")",
                        "Pattern.compile(\n            \"(^|[{,])[\\\"']?kind[\\\"']?\\\\s*:\")"))
                .allMatch(source ->
                        FIELD_BY_PATTERN.matcher(source.replace("\\\"", "'")).find());
    }
}
