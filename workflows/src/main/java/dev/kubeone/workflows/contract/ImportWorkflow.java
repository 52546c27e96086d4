package dev.kubeone.workflows.contract;

import dev.kubeone.model.imports.ImportAnswer;
import dev.kubeone.model.imports.ImportRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Reads the settings of a running cluster for one client. */
@WorkflowInterface
public interface ImportWorkflow {
    @WorkflowMethod
    ImportAnswer read(ImportRequest request);
}
