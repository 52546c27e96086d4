package dev.kubeone.steps.packages;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.kubeadm.ProgramFlags;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HeldComponents;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.Optional;

/** Pre-pulls the images that a node needs to start. */
@Does("pull images")
public final class PullImages implements HostScript<PullImages.Inputs> {
    /** @param addonImages one per line */
    public record Inputs(Images images, String addonImages) {}

    /**
     * The images that a node needs to start.
     *
     * @param imageRepository the registry for Kubernetes images, or "" for the default
     */
    public record Images(
            String kubernetesVersion,
            String imageRepository,
            String role,
            String sandboxImage,
            ProgramFlags.Inputs flags) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        if (host.member()) {
            return Optional.empty();
        }
        return Need.of(this, host, "the host is about to become a node")
                .inputs(new Inputs(images(view, host), onEveryNode(view)))
                .timeoutSeconds(900)
                .skippable()
                .planned();
    }

    /** Images of pods that run on every node, except those that would reveal a referenced value in the plan. */
    private static String onEveryNode(ClusterView view) {
        var pods = view.components().stream()
                .filter(set ->
                        HeldComponents.of(view, Subject.component(set.name())).isEmpty())
                .flatMap(set -> set.objects().stream())
                .filter(object -> object.kind().equals("DaemonSet"))
                .toList();
        return String.join(
                "\n",
                dev.kubeone.catalog.objects.Images.of(pods).stream()
                        .filter(image -> !view.references().occurIn(image))
                        .sorted()
                        .toList());
    }

    /** Returns the script inputs that determine the images for the host's role. */
    public static Images images(ClusterView view, HostView host) {
        return new Images(
                view.version(),
                view.manifest().registryConfiguration().overwriteRegistry(),
                host.role().word(),
                view.manifest().containerRuntime().containerd().sandboxImage(),
                host.controlPlane() ? ProgramFlags.of(view.manifest()) : ProgramFlags.Inputs.NONE);
    }

    /** The script, shared with other steps that need the images. */
    public static Script script() {
        return Script.of(PullImages.class).with("packages/pull.sh", "kubeadm/program-flags.sh");
    }

    @Override
    public Script script(String variant) {
        return script();
    }
}
