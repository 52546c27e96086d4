package dev.kubeone.steps.rotation;

import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Records the progress of a rotation on a control plane, where any Temporal server can find it. */
@Does("record the progress of the rotation")
@Uses("rotation/rotation.sh")
public final class RecordRotation implements ScriptStep<RecordRotation.Inputs> {
    public static final String PUBLISHED = "published";
    public static final String FINISHED = "finished";

    public record Inputs(String credential, String progress) {}

    /** @param progress a state's word, {@link #PUBLISHED} or {@link #FINISHED} */
    public Optional<PlannedStep> planned(HostView host, Credential credential, String progress) {
        return Need.of(this, host, "a later run continues from this state")
                .title("record the rotation as " + progress)
                .inputs(new Inputs(credential.word(), progress))
                .after(progress)
                .timeoutSeconds(60)
                .planned();
    }
}
