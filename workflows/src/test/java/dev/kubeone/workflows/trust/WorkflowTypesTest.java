package dev.kubeone.workflows.trust;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.kubeone.workflows.contract.Names;
import io.temporal.workflow.WorkflowMethod;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WorkflowTypesTest {
    /** A type without a descriptor has no role, so a worker would refuse it. */
    @Test
    void everyWorkflowTypeIsDeclaredOnceWithItsInput() {
        var contracts = new ClassFileImporter()
                .importPackagesOf(Names.class).stream()
                        .map(JavaClass::reflect)
                        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                        .filter(method -> method.isAnnotationPresent(WorkflowMethod.class))
                        .map(method -> method.getDeclaringClass().getSimpleName() + " "
                                + (method.getParameterCount() == 0 ? Void.class : method.getParameterTypes()[0])
                                        .getSimpleName());

        assertThat(WorkflowTypes.all())
                .map(each -> each.type() + " " + each.input().getSimpleName())
                .containsExactlyInAnyOrderElementsOf(contracts.toList());
    }

    @Test
    void anUnknownTypeHasNoRole() {
        assertThat(WorkflowTypes.named("ExportSecretsWorkflow")).isEmpty();
    }
}
