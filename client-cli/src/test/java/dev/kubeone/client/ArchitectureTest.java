package dev.kubeone.client;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.kubeone.testing.Analysis;
import dev.kubeone.testing.HttpClients;
import org.junit.jupiter.api.Test;

@Analysis
final class ArchitectureTest {
    private static final JavaClasses CLIENT = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("dev.kubeone.client");

    /** Every request must use the proxy and CAs of {@code Http}. */
    @Test
    void noClassCreatesAnHttpClient() {
        var creators = CLIENT.stream()
                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .filter(call -> HttpClients.areCreatedBy(call.getTargetOwner().getName(), call.getName()))
                .map(call -> call.getOriginOwner().getName().replaceAll(".*[.]|[$].*", ""));

        assertThat(creators).isEmpty();
    }

    @Test
    void packagesNeedEachOtherInOneDirection() {
        slices().matching("dev.kubeone.client.(*)..").should().beFreeOfCycles().check(CLIENT);
    }

    @Test
    void onlyPauseSleeps() {
        var waiting = CLIENT.stream()
                .flatMap(type -> type.getMethodCallsFromSelf().stream())
                .filter(call -> call.getName().matches("sleep|park|parkNanos|parkUntil|wait|timedWait|tryAcquire"))
                .map(call -> call.getOriginOwner().getSimpleName());

        assertThat(waiting).containsOnly("Pause");
    }
}
