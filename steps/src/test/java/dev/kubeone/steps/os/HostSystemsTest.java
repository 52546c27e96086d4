package dev.kubeone.steps.os;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.HostFacts.Os;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.planner.Planner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the plan reports about the systems and kernels of new hosts, and about the programs that they lack. */
class HostSystemsTest {
    @Test
    void oneWarningNamesAllUntestedSystems() {
        var plan = plan("1.34.4", host -> switch (host.host()) {
            case "cp-2", "cp-3" -> Example.with(host, Example.ROCKY);
            case "w-1" -> Example.with(host, new Os("ubuntu", "26.04", "resolute", "Ubuntu 26.04"));
            default -> host;
        });

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.warnings())
                .filteredOn(warning -> warning.contains("tested"))
                .singleElement(as(STRING))
                .startsWith("kubeone has not been tested on rocky 9.6 (cp-2, cp-3), ubuntu 26.04 (w-1);");
        assertThat(plan("1.34.4", host -> host).warnings()).noneMatch(warning -> warning.contains("tested"));
    }

    @Test
    void theSupportTableListsTheTestedSystems() throws IOException {
        var rows = Files.readAllLines(Path.of("../docs/getting-started/install.md")).stream()
                .filter(line -> line.contains(" | Tested | "))
                .map(line -> line.split(" \\| ", 2)[0].substring(2).toLowerCase(Locale.ROOT));

        assertThat(rows)
                .containsExactlyInAnyOrderElementsOf(OsCatalog.shipped().families().stream()
                        .flatMap(family -> family.tested().stream())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "1.33.4, 4.18.0-553.el8_10.x86_64, true",
        "1.34.4, 4.18.0-553.el8_10.x86_64, false",
        "1.33.4, 4.19.0-27-amd64, false",
        "1.33.4, 5.14.0-503.el9.x86_64, false"
    })
    void kubeadmsKernelRequirementBlocks(String version, String kernel, boolean blocked) {
        var plan = plan(
                version,
                host -> Example.with(
                        host, host.machine().toBuilder().kernel(kernel).build()));

        assertThat(plan.blockers().stream().anyMatch(blocker -> blocker.guard().equals("KernelVersion")))
                .isEqualTo(blocked);
    }

    @Test
    void missingProgramsAreInstalledFromTheFamilysPackages() {
        assertThat(packagesFor(Example.ROCKY, "cmp", "cpio", "diff", "tar")).containsExactly("diffutils cpio tar");
        assertThat(packagesFor(Example.DEBIAN, "cpio", "gpg")).containsExactly("gnupg");
        assertThat(packagesFor(Example.DEBIAN, "cpio")).isEmpty();
    }

    @Test
    void programsThatCannotBeInstalledAreNamed() {
        assertThat(lacking(Example.ROCKY, "pgrep", "tar").blockers())
                .extracting(Blocker::guard, Blocker::why)
                .containsExactly(tuple("RequiredPrograms", "required commands are not installed: pgrep"));
        assertThat(lacking(Example.FLATCAR, "cpio", "tar").blockers())
                .extracting(Blocker::why)
                .containsExactly("required commands are not installed: tar");
    }

    private static List<String> packagesFor(Os os, String... programs) {
        return lacking(os, programs)
                .steps()
                .filter(step -> step.name().equals("InstallPrograms"))
                .map(step -> step.inputs().get("PACKAGES"))
                .toList();
    }

    private static Plan lacking(Os os, String... programs) {
        var facts = Stream.of(programs)
                .map(name -> new CheckFact("os.missingPrograms", List.of(name)))
                .toList();
        return plan(
                "1.34.4",
                host -> host.host().equals("w-1")
                        ? Example.with(host, os).toBuilder().checks(facts).build()
                        : host);
    }

    private static Plan plan(String version, UnaryOperator<HostFacts> variation) {
        var manifest = Example.manifest();
        return Planner.plan(
                RunKind.INSTALL,
                Example.wanted(manifest, Example.facts(manifest, variation)).to(version));
    }
}
