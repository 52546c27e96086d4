package dev.kubeone.worker;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.testing.Analysis;
import dev.kubeone.testing.HttpClients;
import java.time.Clock;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Enforces the direction of dependencies, and that a step consists of one class and one registration. */
@Analysis
class ArchitectureTest {
    private static final JavaClasses PRODUCT = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("dev.kubeone");

    /** Every request must use the proxy and CAs of {@code Http}. */
    @Test
    void onlyKnownClassesCreateHttpClients() {
        var creators = PRODUCT.stream()
                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .filter(call -> HttpClients.areCreatedBy(call.getTargetOwner().getName(), call.getName()))
                .map(call -> call.getOriginOwner().getName().replaceAll(".*[.]|[$].*", ""));

        assertThat(creators)
                .containsOnly(
                        "Http",
                        // These pass its settings to a library.
                        "AwsHttp",
                        "S3Clients",
                        "Telemetry",
                        // These connect to a loopback tunnel, and read the class path.
                        "TunnelledApis",
                        "ComponentDirectory");
    }

    @Test
    void modelKnowsOnlyJacksonAndWhatChecksItsValues() {
        holds(classes()
                .that()
                .resideInAPackage("dev.kubeone.model..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "dev.kubeone.model..",
                        "dev.kubeone.catalog..",
                        "dev.kubeone.sealing.age",
                        "inet.ipaddr..",
                        "java..",
                        "com.fasterxml.jackson..",
                        "org.jspecify.."));
    }

    @Test
    void workflowsReadNoManifest() {
        holds(noClasses()
                .that()
                .resideInAPackage("dev.kubeone.workflows..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("dev.kubeone.manifests.."));
    }

    @Test
    void catalogKnowsOnlyJackson() {
        holds(classes()
                .that()
                .resideInAPackage("dev.kubeone.catalog..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "dev.kubeone.catalog..",
                        "java..",
                        "com.fasterxml.jackson..",
                        "org.jspecify..",
                        "org.yaml.snakeyaml.."));
    }

    /** Planning needs no client library, so it can be tested with plain values. */
    @Test
    void stepsTouchNoClientLibrary() {
        holds(noClasses()
                .that()
                .resideInAPackage("dev.kubeone.steps..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.fabric8..",
                        "io.temporal..",
                        "software.amazon..",
                        "net.schmizz..",
                        "java.net.http..",
                        "dev.kubeone.helm..",
                        "dev.kubeone.activities..",
                        "dev.kubeone.workflows..",
                        "dev.kubeone.transfer..",
                        "dev.kubeone.hosts.ssh.."));
    }

    @Test
    void simulationStandsOnStepsAlone() {
        holds(noClasses()
                .that()
                .resideInAPackage("dev.kubeone.simulation..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "dev.kubeone.activities..",
                        "dev.kubeone.workflows..",
                        "dev.kubeone.transfer..",
                        "io.temporal.."));
    }

    @Test
    void hostsKnowNothingOfKubernetesNorOfUs() {
        holds(noClasses()
                .that()
                .resideInAPackage("dev.kubeone.hosts..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "dev.kubeone.model..",
                        "dev.kubeone.workflows..",
                        "dev.kubeone.transfer..",
                        "dev.kubeone.activities..",
                        "io.fabric8..",
                        "io.temporal.."));
    }

    @Test
    void sshLibraryIsSeenInOnePackageOnly() {
        holds(noClasses()
                .that()
                .resideOutsideOfPackage("dev.kubeone.hosts.ssh..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("net.schmizz..", "com.hierynomus.."));
    }

    @Test
    void kubernetesClientIsSeenInOnePackageOnly() {
        holds(noClasses()
                .that()
                .resideOutsideOfPackage("dev.kubeone.activities.kubernetes..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.fabric8.."));
    }

    @Test
    void clientOfS3StoresIsSeenWhereFilesAreKeptOnly() {
        holds(noClasses()
                .that()
                .resideOutsideOfPackage("dev.kubeone.transfer.stores..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("software.amazon..")
                        .and(not(resideInAnyPackage("software.amazon.awssdk.profiles")))));
    }

    @Test
    void helmsLibraryIsSeenInOnePackageOnly() {
        holds(noClasses()
                .that()
                .resideOutsideOfPackage("dev.kubeone.helm..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.marcnuri.."));
    }

    @Test
    void workflowsDoNotKnowHowStepsAreDone() {
        holds(noClasses()
                .that()
                .resideInAPackage("dev.kubeone.workflows..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "dev.kubeone.activities..", "dev.kubeone.steps..", "dev.kubeone.hosts..", "io.fabric8.."));
    }

    /** Planning depends only on its arguments. Step classes are exempt because {@code run} may have side effects. */
    @Test
    void planningIsPure() {
        var planning = resideInAnyPackage(
                        "..steps.plan",
                        "..steps.operation..",
                        "..steps.sequence",
                        "..steps.planner",
                        "..steps.index",
                        "..steps.feature",
                        "..steps.check",
                        "..steps.render",
                        "..steps.kubeadm",
                        "..steps.apiserver",
                        "..steps.versions")
                .or(assignableTo(Guard.class))
                .or(assignableTo(Feature.class))
                .or(assignableTo(HostCheck.class))
                .and(not(assignableTo(Step.class)));
        assertThat(PRODUCT.that(planning))
                .extracting(JavaClass::getSimpleName)
                .contains("Planner", "FeatureIndex", "OperatingSystem", "EtcdCheck", "EtcdHealthy", "UpgradePhases");

        holds(noClasses()
                .that(planning)
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "dev.kubeone.hosts..", "java.net..", "java.nio.file..", "java.util.concurrent..")
                        .or(belongToAnyOf(
                                StepContext.class, ClusterApi.class, Clock.class, Random.class, Thread.class))));
        holds(noClasses()
                .that(planning)
                .should()
                .callMethodWhere(target(nameMatching("now|currentTimeMillis|nanoTime|getenv|random|randomUUID"))));
    }

    @Test
    void noTwoPackagesNeedEachOther() {
        holds(slices().matching("dev.kubeone.(**)").should().beFreeOfCycles());
    }

    /**
     * All other code waits through these classes, which tests can speed up. Timed waits count because they can act as
     * sleeps.
     */
    @Test
    void noCodeSleeps() {
        var waiting = PRODUCT.stream()
                .flatMap(type -> type.getMethodCallsFromSelf().stream())
                .filter(call -> call.getTargetOwner().getPackageName().matches("java\\..*|io\\.temporal\\..*"))
                .filter(call -> call.getName().matches("sleep|park|parkNanos|parkUntil|wait|timedWait")
                        || (call.getName().equals("tryAcquire")
                                && call.getTarget().getRawParameterTypes().size() > 1))
                .map(call -> call.getOriginOwner().getName().replaceAll(".*[.]|[$].*", ""))
                .distinct();

        assertThat(waiting)
                .containsExactlyInAnyOrder(
                        "ClusterObservation",
                        "ConflictRetry",
                        "RunExclusion",
                        "ObjectApply",
                        "SimulatedClock",
                        "SshConnection",
                        "StepTime");
    }

    @Test
    void noPackageOfStepsHasMoreThan25Classes() {
        var sizes = PRODUCT.stream()
                .filter(type -> type.getPackageName().startsWith("dev.kubeone.steps")
                        && type.isTopLevelClass()
                        && !type.getSimpleName().equals("package-info"))
                .collect(Collectors.groupingBy(JavaClass::getPackageName, Collectors.counting()));

        assertThat(sizes)
                .isNotEmpty()
                .allSatisfy((name, size) -> assertThat(size).as(name).isLessThanOrEqualTo(25));
    }

    @Test
    void everyStepBelongsToAFeatureOrAPhase() {
        var written = new TreeSet<String>();
        PRODUCT.stream()
                .filter(type -> type.isAssignableTo(Step.class)
                        && !type.isInterface()
                        && !type.getModifiers().contains(JavaModifier.ABSTRACT))
                .forEach(type -> written.add(type.getSimpleName()));
        var listed = new TreeSet<String>();
        Steps.known().map(Step::name).forEach(listed::add);
        assertThat(listed).isEqualTo(written);
    }

    private static void holds(ArchRule rule) {
        rule.check(PRODUCT);
    }
}
