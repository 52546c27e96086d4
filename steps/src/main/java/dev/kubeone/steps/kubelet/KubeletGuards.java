package dev.kubeone.steps.kubelet;

import static dev.kubeone.steps.kubelet.KubeletCheck.KUBELET;

import dev.kubeone.model.facts.RecordFacts.FileDrift;
import dev.kubeone.steps.adoption.AdoptionCheck;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds manual changes that a run would overwrite or that a new kubelet would reject. */
public final class KubeletGuards {
    private KubeletGuards() {}

    /** Warns that an upgrade overwrites manual changes to static pod manifests and to the kubelet configuration. */
    public static final class FilesEditedByHand implements Guard {
        static final String KUBELET_FIX = "kubeletConfig";

        private static final String MANIFESTS = "/etc/kubernetes/manifests/";
        private static final String KUBELET = "/var/lib/kubelet/config.yaml";

        @Override
        public List<String> warnings(ClusterView view) {
            return view.servingHosts().stream()
                    .flatMap(host -> host.facts().record().drifts().stream()
                            .filter(drift -> drift.kind() == FileDrift.Kind.changed
                                    && (drift.path().startsWith(MANIFESTS)
                                            || drift.path().equals(KUBELET)))
                            .map(drift -> host.name() + ": the upgrade reverts a manual change: "
                                    + drift.difference().sentence() + "; to keep it, set it under "
                                    + (drift.path().equals(KUBELET) ? KUBELET_FIX : "controlPlaneComponents")))
                    .toList();
        }
    }

    /** Warns that an upgrade regenerates the kubeadm configuration from the manifest, which discards manual changes. */
    public static final class KubeadmEditedByHand implements Guard {
        @Override
        public List<String> warnings(ClusterView view) {
            var lost = new ArrayList<>(view.facts().api().safety().kubeadmSettings());
            if (lost.isEmpty()) {
                return List.of();
            }
            lost.removeAll(new KubeadmConfig(view).settings());
            // The adoption has warned about KubeOne's defaults, which the hosts' drop-in files have replaced since.
            if (view.servingHosts().stream()
                    .anyMatch(host -> AdoptionCheck.ADOPTION.of(host).fromKubeOne())) {
                lost.removeIf(setting -> setting.startsWith("kubelet.tlsCipherSuites:"));
            }
            // The drop-in files have these.
            view.manifest().hosts().stream()
                    .flatMap(host ->
                            host.kubelet().orElse(view.manifest().kubeletConfig()).extraConfig().keySet().stream())
                    .forEach(field -> lost.removeIf(
                            setting -> setting.matches("kubelet\\." + Pattern.quote(field) + "([.:].*)?")));
            return lost.isEmpty()
                    ? List.of()
                    : List.of(
                            "the upgrade removes settings from the cluster's kubeadm configuration that are not in the manifest: "
                                    + String.join(", ", lost)
                                    + "; to keep them, set names under apiEndpoint.alternativeNames, flags under"
                                    + " controlPlaneComponents, and kubelet settings under "
                                    + FilesEditedByHand.KUBELET_FIX);
        }
    }

    /**
     * Checks the user-managed kubelet flags file, which is kept across upgrades. The kubelet does not start with an unknown
     * flag, and a different address or name changes the node's identity.
     */
    public static final class KubeletFlags extends HostGuard {
        /** Long-standing flags, with the Kubernetes minor version that removed each. */
        private static final Map<String, Integer> GONE = Map.of(
                "--docker-endpoint", 24,
                "--network-plugin", 24,
                "--network-plugin-mtu", 24,
                "--cni-conf-dir", 24,
                "--cni-bin-dir", 24,
                "--cni-cache-dir", 24,
                "--image-pull-progress-deadline", 24,
                "--container-runtime", 27);

        @Override
        protected Optional<Problem> check(ClusterView view, HostView host) {
            var minor = Integer.parseInt(view.version().split("\\.")[1]);
            return KUBELET.of(host).flags().stream()
                    .flatMap(flag -> why(host, flag.text().split("=", 2), minor).stream()
                            .map(why -> new Problem(
                                    flag.file() + " sets the kubelet flag " + flag.text() + ", " + why,
                                    "remove the flag from that file")))
                    .findFirst();
        }

        /** The file's flags are passed last and take precedence. */
        private static Optional<String> why(HostView host, String[] flag, int minor) {
            var value = flag.length == 2 ? flag[1] : "";
            if (GONE.getOrDefault(flag[0], Integer.MAX_VALUE) <= minor) {
                return Optional.of("which kubelet 1." + minor + " does not support, so it would not start");
            }
            if (host.member()) {
                return Optional.empty();
            }
            if (flag[0].equals("--node-ip")
                    && !List.of(value.split(",")).contains(host.config().privateAddress())) {
                return Optional.of("but the host's address is " + host.config().privateAddress()
                        + ", so the node and its pods would be unreachable");
            }
            return flag[0].equals("--hostname-override") && !value.equalsIgnoreCase(host.nodeName())
                    ? Optional.of("but the node name is " + host.nodeName() + ", so the node would not be found")
                    : Optional.empty();
        }
    }
}
