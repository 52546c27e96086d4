package dev.kubeone.steps.adoption;

import static dev.kubeone.steps.adoption.AdoptionCheck.ADOPTION;

import dev.kubeone.steps.adoption.AdoptionCheck.Flag;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.kubeadm.KubeletSettings;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the settings that KubeOne or kubeadm left and that the manifest lacks. Every plan repeats them until the
 * manifest has them or a run has removed them.
 */
final class InheritedSettings implements Guard {
    private static final int LONGEST = 60;
    private static final String KUBELET = "kubelet";
    private static final Map<String, String> TO_KEEP = Map.of(
            "kube-apiserver", "set them under controlPlaneComponents.apiServer.flags or tlsCipherSuites",
            "kube-controller-manager", "set them under controlPlaneComponents.controllerManager.flags",
            "kube-scheduler", "set them under controlPlaneComponents.scheduler.flags",
            "etcd", "set them under controlPlaneComponents.etcd or tlsCipherSuites, which have some",
            "kubelet", "set them under the host's kubelet or under kubeletConfig");

    private static final Map<String, String> KUBELET_FIELDS = Map.of(
            "system-reserved", "systemReserved",
            "kube-reserved", "kubeReserved",
            "eviction-hard", "evictionHard",
            "max-pods", "maxPods",
            "pod-max-pids", "podPidsLimit",
            "image-gc-high-threshold", "imageGCHighThresholdPercent",
            "image-gc-low-threshold", "imageGCLowThresholdPercent",
            "minimum-image-ttl-duration", "imageMinimumGCAge");

    /** The directories in which KubeOne keeps the files of the manifest's features. Only their paths change. */
    private static final Pattern RELOCATED = Pattern.compile("/etc/kubernetes/(audit|admission)/.*");

    /** KubeOne names the admission plugins that the API server enables by default. */
    private static final Pattern DEFAULT_PLUGINS = Pattern.compile("NamespaceLifecycle|LimitRanger|ServiceAccount"
            + "|TaintNodesByCondition|PodSecurity|Priority|Default(TolerationSeconds|StorageClass|IngressClass)"
            + "|StorageObjectInUseProtection|PersistentVolumeClaimResize|RuntimeClass|ClusterTrustBundleAttest"
            + "|Certificate(Approval|Signing|SubjectRestriction)|PodTopologyLabels|NodeDeclaredFeatureValidator"
            + "|(Mutating|Validating)Admission(Policy|Webhook)|ResourceQuota");

    @Override
    public List<String> warnings(ClusterView view) {
        var ofHosts = view.hosts().stream()
                .flatMap(host -> Stream.concat(flags(view, host), mounts(host)).map(text -> host.name() + ": " + text));
        return Stream.concat(ofHosts, Ownership.isForeign(view) ? beforeAdoption(view) : Stream.of())
                .toList();
    }

    private static Stream<String> flags(ClusterView view, HostView host) {
        return ADOPTION.of(host).flags().stream()
                .filter(flag -> !isKept(view, host, flag))
                .collect(Collectors.groupingBy(
                        Flag::component,
                        TreeMap::new,
                        Collectors.mapping(InheritedSettings::shown, Collectors.joining(" "))))
                .entrySet()
                .stream()
                .map(lost ->
                        lost.getKey() + " has flags that the manifest lacks and that its next reconfiguration removes: "
                                + lost.getValue() + "; to keep them, " + TO_KEEP.get(lost.getKey()));
    }

    private static String shown(Flag flag) {
        var value = flag.value();
        return "--" + flag.name() + "=" + (value.length() > LONGEST ? value.substring(0, LONGEST) + "…" : value);
    }

    private static boolean isKept(ClusterView view, HostView host, Flag flag) {
        if (flag.component().equals(KUBELET)) {
            var field = KUBELET_FIELDS.get(flag.name());
            return field != null
                    && KubeletSettings.of(view.manifest(), host.config()).contains(field);
        }
        var wanted = ComponentFlags.wanted(view.manifest(), flag.component()).get(flag.name());
        return wanted != null
                && (flag.name().equals(Encryption.FLAG)
                        || RELOCATED.matcher(flag.value()).matches()
                        || items(wanted).containsAll(items(flag.value())));
    }

    private static Set<String> items(String list) {
        return Stream.of(list.split(",", -1))
                .filter(DEFAULT_PLUGINS.asMatchPredicate().negate())
                .collect(Collectors.toSet());
    }

    private static Stream<String> mounts(HostView host) {
        return ADOPTION.of(host).mounts().stream()
                .map(
                        mount -> mount.component() + " mounts " + mount.path()
                                + ", which its next reconfiguration removes; move the files that it needs to /etc/kubernetes/pki");
    }

    private static Stream<String> beforeAdoption(ClusterView view) {
        var warnings = Stream.<String>builder();
        view.controlPlanes().stream()
                .filter(host ->
                        ComponentFlags.etcdCouldFoundCluster(host.facts().components()))
                .forEach(host -> warnings.add(host.name()
                        + ": etcd would found an empty cluster if its data were missing, until an apply restarts it;"
                        + " run kubeone-client apply soon after the adoption"));
        var wanted = new KubeadmConfig(view).settings();
        var names = view.facts().api().safety().kubeadmSettings().stream()
                .filter(setting -> setting.startsWith("apiServer.certSANs: ") && !wanted.contains(setting))
                .map(setting -> setting.split(": ", 2)[1])
                .collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            warnings.add("new API server certificates will not be valid for " + names
                    + "; to keep these names, add them to apiEndpoint.alternativeNames");
        }
        if (view.firstControlPlane()
                .filter(host -> host.facts().cluster().podSubnet().isEmpty())
                .isPresent()) {
            warnings.add("the cluster has no pod subnet in its kubeadm configuration and will get "
                    + view.manifest().clusterNetwork().podSubnet()
                    + "; set clusterNetwork.podSubnet to the range of its pod network");
        }
        if (!Ownership.isKubeOnes(view)) {
            warnings.add(
                    "the next apply replaces /etc/containerd/config.toml on each node until a reset; move the settings"
                            + " that nodes need to /etc/containerd/conf.d or containerRuntime.containerd");
            view.unlisted()
                    .nodes()
                    .forEach(node -> warnings.add("the node " + node.name()
                            + " is not in the manifest; after the next apply, logs and exec fail for its pods unless its"
                            + " kubelet has a serving certificate from the cluster CA"));
        }
        return warnings.build();
    }
}
