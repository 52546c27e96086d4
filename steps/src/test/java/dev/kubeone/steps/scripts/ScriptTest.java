package dev.kubeone.steps.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.catalog.os.OsFamily;
import dev.kubeone.steps.index.HostChecks;
import dev.kubeone.steps.operation.reset.ResetHost;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.runtime.InstallContainerd;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.testing.Analysis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ScriptTest {
    private static final Path FOLDERS = Path.of("../catalog/src/main/resources/catalog/os");
    private static final Pattern QUIET_PIPE = Pattern.compile("[^|]\\|\\s*grep -\\w*q");
    private static final Pattern FUNCTION = Pattern.compile("(?m)^(\\w+)\\(\\) ");
    /** ShellCheck rules that misfire on scripts assembled from shared fragments, such as unused variables. */
    private static final String EXCLUDED = "SC2034,SC2317,SC2329,SC1091";

    static List<OsFamily> families() {
        return OsCatalog.shipped().families();
    }

    /** A step with a generic script for binary installs needs a family-specific script for package installs. */
    @ParameterizedTest
    @MethodSource("families")
    void familyHasAScriptForEachStepThatWorksWithPackages(OsFamily family) {
        var steps = names().filter(step ->
                        ScriptFiles.exists(Script.directory(Steps.named(step).getClass()) + step + ".binaries.sh"))
                .toList();
        assertThat(steps).contains("InstallKubernetes", "FindVersion", "PrefetchUpgrade");
        assertThat(steps)
                .allSatisfy(step -> assertThat(ScriptFiles.exists(FamilyScripts.own(family.name(), step)))
                        .as(step)
                        .isEqualTo(family.packages().isPresent()));
    }

    @ParameterizedTest
    @MethodSource("families")
    void everyFamilyScriptBelongsToAStep(OsFamily family) throws IOException {
        var known = Stream.concat(names(), Stream.of("functions", "keys", "observe", "updates", "bundle", "releases"))
                .map(name -> name + ".sh");
        try (var files = Files.list(FOLDERS.resolve(family.name()))) {
            assertThat(known.toList())
                    .containsAll(files.map(file -> file.getFileName().toString())
                            .filter(file -> !file.equals("family.yaml"))
                            .toList());
        }
    }

    /** grep exits at the first match and the writer gets SIGPIPE, so with pipefail a match looks like a failure. */
    @Test
    void noPipeEndsInAGrepThatReadsOnlyPartOfIt() throws IOException {
        for (var folder : List.of(Path.of("src/main/java"), FOLDERS)) {
            try (var files = Files.walk(folder)) {
                assertThat(files.filter(file -> file.toString().endsWith(".sh"))
                                .filter(file -> QUIET_PIPE.matcher(read(file)).find()))
                        .isEmpty();
            }
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + file, e);
        }
    }

    @Test
    void familyScriptOverridesGenericOne() {
        var script = Script.of(InstallContainerd.class, "debian").text();
        assertThat(script.indexOf("apt-mark")).isPositive().isLessThan(script.indexOf("certs.d"));
        assertThat(script).startsWith("set -euo pipefail");
    }

    @ParameterizedTest
    @MethodSource("families")
    void hostFindsOutItsFamilyItself(OsFamily family, @TempDir Path folder) throws Exception {
        for (var id : family.ids()) {
            assertThat(told(folder, id))
                    .startsWith(family.certificates().folder() + "\n")
                    .contains("units off: " + family.unitsOff().size() + "\n")
                    .matches(text ->
                            text.contains("held_packages") == family.packages().isPresent());
        }
    }

    @Test
    void probesHostOfUnknownFamily(@TempDir Path folder) throws Exception {
        assertThat(told(folder, "plan9")).isEqualTo("\nunits off: 0\n");
    }

    @Test
    void bashParsesScriptsPutTogether(@TempDir Path folder) throws Exception {
        for (var script : together(folder)) {
            var parsed = run("bash", "-n", script.toString());
            assertThat(parsed.code()).as(parsed.text()).isZero();
        }
    }

    @Test
    @Analysis
    void scriptsPutTogetherPassShellcheck(@TempDir Path folder) throws Exception {
        var command = new ArrayList<>(List.of("shellcheck", "-s", "bash", "-e", EXCLUDED));
        together(folder).forEach(script -> command.add(script.toString()));
        Assumptions.assumeTrue(run("sh", "-c", "command -v shellcheck").code() == 0, "shellcheck is not installed");
        var checked = run(command.toArray(String[]::new));
        assertThat(checked.code()).as(checked.text()).isZero();
    }

    /** A later definition silently replaces an earlier one, also for the earlier one's callers. */
    @ParameterizedTest
    @MethodSource("families")
    void noScriptDefinesAFunctionTwice(OsFamily family) {
        var scripts = Steps.all()
                .filter(ScriptStep.class::isInstance)
                .map(step -> ((ScriptStep<?>) step).script(family.name()))
                .filter(Script::exists);

        assertThat(scripts.toList())
                .isNotEmpty()
                .allSatisfy(script ->
                        assertThat(functions(script)).as(script.toString()).doesNotHaveDuplicates());
    }

    /** Counts a name once per file, because one file can contain the alternatives for all families. */
    private static Stream<String> functions(Script script) {
        return Stream.of(Script.PRELUDE, script.functions(), script.files())
                .flatMap(List::stream)
                .map(ScriptFiles::text)
                .flatMap(text -> FUNCTION.matcher(text)
                        .results()
                        .map(match -> match.group(1))
                        .distinct());
    }

    /** An API server file without a dedicated variable is passed in a numbered variable along with its path. */
    @Test
    void numberedFilesOfTheApiServerAreWrittenWhereTheyBelong(@TempDir Path folder) throws Exception {
        var written = run(
                "env",
                "API_SERVER_FILE_0=one",
                "API_SERVER_FILE_0__PATH=" + folder.resolve("a/0.yaml"),
                "API_SERVER_FILE_1=@@AS_IT_IS@@",
                "API_SERVER_FILE_1__PATH=" + folder.resolve("b/1.yaml"),
                "bash",
                "-c",
                ScriptFiles.text("scripts/prelude.sh") + "\nwrite_api_server_files\n");

        assertThat(written.code()).as(written.text()).isZero();
        assertThat(folder.resolve("a/0.yaml")).hasContent("one");
        assertThat(folder.resolve("b/1.yaml")).hasContent("@@AS_IT_IS@@");
    }

    /** Returns the output of OS family selection on a host with this os-release ID. */
    private static String told(Path folder, String id) throws Exception {
        var release = Files.writeString(folder.resolve("os-release"), "NAME=\"A b\"\nID=\"" + id + "\"\n");
        var script = "set -euo pipefail\n"
                + ScriptFiles.text(FamilyScripts.chosenOnHost("observe")).replace("/etc/os-release", release.toString())
                + "echo \"$CERTIFICATE_FOLDER\"\necho \"units off: ${#UNITS_OFF[@]}\"\n"
                + "if declare -F held_packages; then true; fi\n";
        var told = run("bash", "-c", script);
        assertThat(told.code()).as(told.text()).isZero();
        return told.text();
    }

    private static List<Path> together(Path folder) throws IOException {
        var scripts = new ArrayList<Path>();
        var seen = new HashSet<String>(); // most scripts are the same for several families
        for (var step : names().toList()) {
            for (var family : families()) {
                // These steps read the variables of a shared file.
                var script = step.matches("Push.*|PruneBundle|ConfigureUpkeep")
                        ? ((ScriptStep<?>) Steps.named(step)).script(family.name())
                        : Script.of(Steps.named(step).getClass(), family.name());
                // The parts of ResetHost share variables, so it is checked as a whole below.
                if (script.exists() && !step.equals("ResetHost") && seen.add(script.text())) {
                    var file = folder.resolve(step + "-" + family.name() + ".sh");
                    scripts.add(Files.writeString(file, script.text()));
                }
            }
        }
        scripts.add(Files.writeString(
                folder.resolve("reset.sh"), new ResetHost().script("").text()));
        for (var check : HostChecks.ALL) {
            scripts.add(Files.writeString(
                    folder.resolve(check.name() + ".sh"), check.collector().withoutPrelude()));
        }
        return scripts;
    }

    private static Stream<String> names() {
        return Steps.all().map(Step::name).distinct();
    }

    private static Ended run(String... command) throws Exception {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.waitFor(), text);
    }

    private record Ended(int code, String text) {}
}
