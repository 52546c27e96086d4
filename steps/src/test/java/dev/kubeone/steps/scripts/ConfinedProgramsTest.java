package dev.kubeone.steps.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Under SELinux, a job's temporary files have the type initrc_tmp_t, which a confined program may not open. It can read files
 * below /etc. The programs are those of ours that branch c9s of fedora-selinux/selinux-policy starts in a confined domain.
 */
class ConfinedProgramsTest {
    private static final Pattern CONFINED = Pattern.compile(
            "(^|[ (|])(haproxy|keepalived|ip6?tables[a-z-]*|nft|ipset|ipvsadm|modprobe|ping|setsebool|useradd|groupadd) (?<arguments>[^|]*)");
    private static final Pattern TEMPORARY = Pattern.compile("(\\w+)=\\$\\(mktemp(?! -p /etc)");

    @Test
    void noneIsGivenATemporaryFile() throws IOException {
        var calls = new ArrayList<String>();
        try (var own = Files.walk(Path.of("src/main"));
                var ofFamilies = Files.walk(Path.of("../catalog/src/main"))) {
            for (var file : Stream.concat(own, ofFamilies)
                    .filter(path -> path.toString().endsWith(".sh"))
                    .toList()) {
                var text = Files.readString(file);
                var temporary = TEMPORARY
                        .matcher(text)
                        .results()
                        .map(found -> "|\\$\\{?" + found.group(1) + "\\b")
                        .collect(Collectors.joining("", "/tmp/", ""));
                text.lines()
                        .filter(line -> !line.strip().startsWith("#"))
                        .map(CONFINED::matcher)
                        .filter(Matcher::find)
                        .forEach(call -> {
                            calls.add(call.group(2));
                            assertThat(call.group("arguments"))
                                    .as(file + ": " + call.group())
                                    .doesNotContainPattern(temporary);
                        });
            }
        }
        assertThat(calls).contains("haproxy", "iptables", "nft", "setsebool");
    }
}
