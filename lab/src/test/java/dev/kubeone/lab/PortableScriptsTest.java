package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The scripts that run on macOS use nothing that its Bash 3.2 or BSD tools lack. This reads all their lines, whereas
 * {@link PortableQuickstartIT} runs the usual ones.
 */
class PortableScriptsTest {
    private static final Pattern BASH_4 = Pattern.compile(String.join(
            "|",
            "\\b(mapfile|readarray|coproc|BASHPID|EPOCHSECONDS|EPOCHREALTIME|globstar|lastpipe|inherit_errexit)\\b",
            "\\b(declare|local|typeset) +-\\w*[Aglnu]",
            "\\$\\{\\w+\\[-\\d",
            "\\$\\{\\w+(\\[[^]]*])?(\\^|,|@[A-Za-z]|:\\d+: ?-)",
            "&>>|\\|&|;;?&|\\{\\w+}[<>]|\\[\\[ (! )?-v |\\bwait -n|%\\(.*\\)T"));

    private static final Pattern GNU = Pattern.compile(String.join(
            "|",
            "(?<![-\\w])(flock|setsid|timeout|tac|nproc|realpath|stdbuf|getent|sha256sum|md5sum|numfmt|shuf) ",
            "\\b(sed -\\w*[irz]|grep -\\w*P|date -d|date \\S*%N|stat -c|readlink -[em]|xargs -[dr]|head -[nc] ?-|env -C)",
            "\\b(install|cp|mv|ln) -\\w*[DTt]|\\bfind .* -(printf|regextype|quit)",
            "\\b(cp|mv|rm|ln|mkdir|mktemp|sed|grep|sort|cut|head|tail|date|chmod|touch) --\\w|/proc/"));

    static Stream<String> scripts() throws IOException {
        try (var launchers = Files.list(Checkout.ROOT.resolve("distribution/src/bin"))) {
            return Stream.concat(
                    PortableQuickstartIT.SCRIPTS.stream(),
                    launchers.map(file -> Checkout.ROOT.relativize(file).toString()).toList().stream());
        }
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void usesOnlyWhatMacOsHas(String script) throws IOException {
        var code = Files.readAllLines(Checkout.ROOT.resolve(script)).stream()
                .filter(line -> !line.strip().startsWith("#"))
                .toList();

        assertThat(code).filteredOn(BASH_4.asPredicate()).as("needs Bash 4").isEmpty();
        // The functions of settings.sh that use such tools are for real hosts.
        if (!script.endsWith("/settings.sh")) {
            assertThat(code)
                    .filteredOn(line -> !line.contains("if command -v "))
                    .filteredOn(GNU.asPredicate())
                    .as("needs GNU or Linux tools")
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "v=${all[-1]#v}",
                "echo ${name^^}",
                "local -n list=$1",
                "declare -A map",
                "run &>>log",
                "[[ -v name ]]"
            })
    void recognizesBash4(String line) {
        assertThat(line).containsPattern(BASH_4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"flock 9", "$(sha256sum a)", "sed -i s/a/b/ f", "find . -print -quit", "mktemp --tmpdir"})
    void recognizesGnuTools(String line) {
        assertThat(line).containsPattern(GNU);
    }
}
