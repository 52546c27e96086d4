package dev.kubeone.steps.adoption;

import static dev.kubeone.steps.adoption.AdoptionCheck.ADOPTION;

import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.settings.Setting;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records what KubeOne or kubeadm left on a node, so that later runs can keep, replace or report it. */
@Does("record the existing configuration")
@Uses("kubelet/record.sh")
public final class InheritSettings implements HostScript<InheritSettings.Inputs> {
    /**
     * @param inherited the content of /var/lib/kubeone/inherited
     * @param runningEncryption the path of the API server's encryption configuration inside its container
     */
    public record Inputs(String kubernetesVersion, String inherited, Optional<String> runningEncryption) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var facts = ADOPTION.of(host);
        var sources = ADOPTION.sources(view.manifest(), host);
        var files = Stream.concat(sources.stream(), facts.files().stream()).toList();
        var encryption =
                Optional.ofNullable(host.facts().components().apiServerFlags().get(Encryption.FLAG));
        var entries = Stream.of(
                        sources.stream().map(path -> "source " + path),
                        facts.files().stream().map(path -> "file " + path),
                        facts.inherited().stream().map(Setting::entry),
                        Stream.of(AdoptionCheck.KUBEADM_ENTRY).filter(any -> facts.ofOtherTool()))
                .flatMap(lines -> lines.map(line -> line + "\n"))
                .collect(Collectors.joining());
        return Need.of(this, host, reasons(files, encryption))
                .inputs(new Inputs(version(host), entries, encryption))
                .timeoutSeconds(120)
                .planned();
    }

    private static List<Difference> reasons(List<String> files, Optional<String> encryption) {
        var reasons = new ArrayList<>(List.of(Difference.because("the node is not adopted yet")));
        encryption.ifPresent(path -> reasons.add(Difference.because("its encryption configuration is kept")));
        if (!files.isEmpty()) {
            reasons.add(Difference.because(
                    "later runs replace or remove these files of KubeOne: " + String.join(", ", files)));
        }
        return reasons;
    }

    /** Returns "" for a node in the middle of an upgrade, whose files are no baseline for any version. */
    private static String version(HostView host) {
        var kubelet = host.facts().software().kubelet();
        return !host.controlPlane() || host.facts().components().allAt(kubelet) ? kubelet : "";
    }
}
