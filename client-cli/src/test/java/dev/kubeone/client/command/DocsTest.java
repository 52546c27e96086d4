package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.console.ConsoleContext;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Checks the links and client command lines in every Markdown file of the repository. */
final class DocsTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern FENCE = Pattern.compile("(?ms)^ *(`{3,})[^\\n]*\\n(.*?)^ *\\1 *$");
    private static final Pattern INLINE_CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern LINK = Pattern.compile("(?m)(?:]\\(|\\b(?:src|href)=\"|^\\[[^]]+]: +)([^\\s)\"]+)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.+)$");
    private static final Pattern HTML_ANCHOR = Pattern.compile("<a (?:id|name)=\"([^\"]+)\"");

    private final CommandLine program = Program.line(ConsoleContext.ofProcess(), (flags, purpose) -> {
        throw new AssertionError("parsing must not contact a server");
    });

    @Test
    void relativeLinksResolve() throws IOException {
        var problems = new ArrayList<String>();
        for (var page : pages()) {
            brokenLinks(page).forEach(link -> problems.add(ROOT.relativize(page) + ": " + link));
        }
        assertThat(problems).isEmpty();
    }

    @Test
    void commandLinesParse() throws IOException {
        var problems = new ArrayList<String>();
        for (var page : pages()) {
            invalidCommands(Files.readString(page)).forEach(line -> problems.add(ROOT.relativize(page) + ": " + line));
        }
        assertThat(problems).isEmpty();
    }

    @Test
    void detectsBrokenLinks(@TempDir Path directory) throws IOException {
        var page = Files.writeString(directory.resolve("a.md"), """
                # The `x` flag
                [a](#the-x-flag) [b](a.md#missing) [c](b.md) [d](https://example.com) `[e](code.md)`
                """);

        assertThat(brokenLinks(page)).containsExactly("a.md#missing", "b.md");
    }

    @Test
    void detectsInvalidCommands() {
        var problems = invalidCommands("""
                Use `kubeone-client watch`, not `kubeone-client watch --bad1`.
                ```sh
                $ A=b bin/kubeone-client list -o FORMAT 2>&1 | jq . # kubeone-client comment
                cd x && kubeone-client apply \\
                  --bad2
                kubeone-client pause
                kubeone-client pause CLUSTER --reason 'a | b # c' > out.txt
                ```
                """);

        assertThat(problems)
                .map(problem -> problem.substring(0, problem.indexOf(':')))
                .containsExactly("apply --bad2", "pause", "watch --bad1");
    }

    private List<String> invalidCommands(String markdown) {
        var problems = new ArrayList<String>();
        FENCE.matcher(markdown).results().forEach(block -> problems.addAll(parse(block.group(2), true)));
        INLINE_CODE
                .matcher(prose(markdown))
                .results()
                .forEach(code -> problems.addAll(parse(code.group(1).replace('\n', ' '), false)));
        return problems;
    }

    private List<String> parse(String script, boolean complete) {
        return ShellLines.invocations(script).stream()
                .flatMap(arguments -> ShellLines.parseError(arguments, complete, program).stream()
                        .map(error -> String.join(" ", arguments) + ": " + error))
                .toList();
    }

    private static List<String> brokenLinks(Path page) throws IOException {
        var broken = new ArrayList<String>();
        var links =
                LINK.matcher(INLINE_CODE.matcher(prose(Files.readString(page))).replaceAll("code"));
        while (links.find()) {
            var link = links.group(1);
            if (!link.matches("[a-z]+:.*") && !resolves(page, link)) {
                broken.add(link);
            }
        }
        return broken;
    }

    private static boolean resolves(Path page, String link) throws IOException {
        var parts = link.split("#", 2);
        var target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.exists(target)
                && (parts.length == 1
                        || !target.toString().endsWith(".md")
                        || anchors(target).contains(parts[1]));
    }

    /** Derives anchors as GitHub does, including the numeric suffix for repeated headings. */
    private static Set<String> anchors(Path page) throws IOException {
        var text = prose(Files.readString(page));
        var anchors = new HashSet<String>();
        var counts = new HashMap<String, Integer>();
        HEADING.matcher(text).results().forEach(heading -> {
            var slug = heading.group(1)
                    .strip()
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("]\\([^)]*\\)|[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            int repeats = counts.merge(slug, 1, Integer::sum) - 1;
            anchors.add(repeats == 0 ? slug : slug + "-" + repeats);
        });
        HTML_ANCHOR.matcher(text).results().forEach(anchor -> anchors.add(anchor.group(1)));
        return anchors;
    }

    private static String prose(String markdown) {
        return FENCE.matcher(markdown).replaceAll("");
    }

    private static List<Path> pages() throws IOException {
        var pages = new ArrayList<Path>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                var skipped = ROOT.relativize(directory).toString().matches("(.*/)?(target|\\.git|\\.terraform)");
                return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".md")) {
                    pages.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        assertThat(pages).contains(ROOT.resolve("README.md"), ROOT.resolve("docs/reference/cli.md"));
        return pages;
    }
}
