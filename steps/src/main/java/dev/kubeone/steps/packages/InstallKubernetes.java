package dev.kubeone.steps.packages;

import static dev.kubeone.steps.kubelet.KubeletCheck.KUBELET;

import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import dev.kubeone.steps.step.StepContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Installs kubelet, kubeadm, kubectl and the CNI plugins. Never changes their version on a cluster member; only an
 * upgrade does that.
 */
@Does("install kubelet, kubeadm and kubectl")
public final class InstallKubernetes implements HostScript<InstallKubernetes.Inputs> {
    private static final List<String> HELD = List.of("kubelet", "kubeadm", "kubectl", "kubernetes-cni");

    public record Inputs(KubernetesPrograms programs) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var method = host.method(view.manifest().packageSources());
        var version = host.member() ? host.facts().software().kubelet() : view.version();
        var differences = differences(view, host, method);
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .inputs(new Inputs(KubernetesPrograms.of(view, host, version, "kubelet kubeadm kubectl")))
                        .timeoutSeconds(900)
                        .planned();
    }

    /** The installation script, shared by all steps that install these binaries. */
    static Script installing(String variant) {
        return Script.of(InstallKubernetes.class, variant).with("kubelet/kubelet-runs.sh");
    }

    @Override
    public Script script(String variant) {
        return installing(variant);
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(inputs.programs().variant()), inputs);
    }

    private static List<Difference> differences(ClusterView view, HostView host, PackageSources.Method method) {
        var software = host.facts().software();
        var found = new ArrayList<Difference>();
        if (!host.member()) {
            found.addAll(NodeVersion.programs(software, view.version()));
        }
        if (!software.cniPlugins()) {
            found.add(Difference.because("the CNI plugins are not installed"));
        }
        if (software.kubelet().isEmpty()) {
            return found;
        }
        if (!software.enabledUnits().contains("kubelet")) {
            found.add(Difference.because("the kubelet is not enabled at boot"));
        } else if (host.member() && !host.facts().cluster().expired()) {
            // The kubelet cannot start with an expired certificate. The step that renews the certificate starts it.
            KUBELET.of(host).failure().stream()
                    .map(error -> error.isEmpty() ? "" : ": " + error)
                    .forEach(why -> found.add(Difference.because("the kubelet is not running" + why)));
        }
        var loose =
                HELD.stream().filter(name -> !software.held().contains(name)).toList();
        if (method == PackageSources.Method.packages && !loose.isEmpty()) {
            found.add(Difference.because("packages not held at their version: " + String.join(", ", loose)));
        }
        return found;
    }
}
