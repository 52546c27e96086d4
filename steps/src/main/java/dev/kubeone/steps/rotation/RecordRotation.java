package dev.kubeone.steps.rotation;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Records the progress of a rotation on a control plane, where any Temporal server can find it. */
public final class RecordRotation implements Step<RecordRotation.Inputs>, ScriptStep {
    public static final String PUBLISHED = "published";
    public static final String FINISHED = "finished";

    public record Inputs(String credential, String progress) {}

    @Override
    public String title() {
        return "record the progress of the rotation";
    }

    /** @param progress a state's word, {@link #PUBLISHED} or {@link #FINISHED} */
    public Optional<PlannedStep> planned(HostView host, Credential credential, String progress) {
        return Need.of(this, host, "a later run continues from this state")
                .title("record the rotation as " + progress)
                .inputs(new Inputs(credential.word(), progress))
                .after(progress)
                .timeoutSeconds(60)
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("rotation/rotation.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
