package dev.kubeone.steps.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsFamily;
import dev.kubeone.steps.os.HostPrograms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps the lists of required programs true: every command in a host script is accounted for, and every listed one is used. */
class ScriptProgramsTest {
    private static final Path FAMILIES = Path.of("../catalog/src/main/resources/catalog/os");
    private static final List<Path> GENERIC = List.of(Path.of("src/main/java"), Path.of("../hosts/src/main/resources"));
    private static final Pattern FUNCTION = Pattern.compile("(?m)^ *(\\w+)\\(\\) ");

    private static final String BASH = """
            break case cd command compgen continue coproc declare do done echo elif else eval exec exit export fi for hash if jobs kill
            local mapfile printf read readonly return set shift shopt then trap true umask unset until wait while""";

    private static final String INSTALLED_BY_STEPS = "containerd ctr haproxy kubeadm kubectl kubelet";

    /** Scripts run these only where they exist. */
    private static final String OPTIONAL = """
            cloud-init firewall-cmd getenforce getsebool ipset iptables iptables-legacy ipvsadm nft setenforce setsebool ufw""";

    @Test
    void everyCommandOfTheGenericScriptsIsListed() {
        // signing-key.sh is a part of the scripts of families with packages.
        assertThat(programs(GENERIC)).filteredOn(name -> !name.equals("gpg")).isSubsetOf(required());
        assertThat(programs(GENERIC))
                .containsAll(
                        required().stream().filter(name -> !name.equals("gzip")).toList());
    }

    @ParameterizedTest
    @MethodSource("dev.kubeone.steps.scripts.ScriptTest#families")
    void aFamilyNamesThePackagesOfWhatItNeeds(OsFamily family) {
        var needed = new TreeSet<>(programs(List.of(FAMILIES.resolve(family.name()))));
        needed.removeIf(name -> HostPrograms.BASE.contains(name) || name.matches("apt-.*|dpkg.*|dnf|rpm.*"));
        if (family.packages().isPresent()) {
            needed.addAll(HostPrograms.INSTALLABLE);
            needed.add("gpg");
            // The kubelet's package only recommends it.
            needed.add("iptables");
        }

        assertThat(family.packages()
                        .map(packages -> packages.programs().keySet())
                        .orElse(Set.of()))
                .containsExactlyInAnyOrderElementsOf(needed);
    }

    @Test
    void commandsAreFoundWhereverBashRunsThem() {
        assertThat(ShellCommands.of("""
                        # not this
                        A=$(one 'not this' "$(two)") three >not-this 2>&1 | timeout -k 1 5 four not-this
                        case $A in not | this) five <(six) ;; *) [[ $A =~ (not|this) ]] && seven ;; esac
                        eight <<'END'
                        not this
                        END
                        words=(not this) && nine
                        """))
                .containsExactlyInAnyOrder(
                        "one", "two", "three", "timeout", "four", "case", "five", "six", "seven", "eight", "nine");
    }

    /** The Rust coreutils of Ubuntu 26.04 ignore a width in %N, and RHEL 8's Bash has no EPOCHREALTIME. */
    @Test
    void noScriptReadsTheClockInAWayThatSomeHostsLack() {
        assertThat(scripts(all()))
                .noneMatch(text -> Pattern.compile("%\\dN|EPOCH(REALTIME|SECONDS)")
                        .matcher(text)
                        .find());
    }

    private static List<String> required() {
        return Stream.concat(HostPrograms.BASE.stream(), HostPrograms.INSTALLABLE.stream())
                .toList();
    }

    private static Set<String> programs(List<Path> directories) {
        var names = new TreeSet<String>();
        scripts(directories).forEach(script -> names.addAll(ShellCommands.of(script)));
        scripts(all())
                .forEach(script -> FUNCTION.matcher(script).results().forEach(match -> names.remove(match.group(1))));
        Stream.of(String.join(" ", BASH, INSTALLED_BY_STEPS, OPTIONAL).split("\\s+"))
                .forEach(names::remove);
        return names;
    }

    private static List<Path> all() {
        return Stream.concat(GENERIC.stream(), Stream.of(FAMILIES)).toList();
    }

    private static List<String> scripts(List<Path> directories) {
        var scripts = new ArrayList<String>();
        for (var directory : directories) {
            try (var files = Files.walk(directory)) {
                for (var file :
                        files.filter(each -> each.toString().endsWith(".sh")).toList()) {
                    scripts.add(Files.readString(file));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return scripts;
    }
}
