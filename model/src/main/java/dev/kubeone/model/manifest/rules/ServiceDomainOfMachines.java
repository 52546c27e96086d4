package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.DynamicWorker;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;
import java.util.Set;

/** Warns that the default profiles of operating-system-manager hard-code the kubelet's {@code clusterDomain}. */
final class ServiceDomainOfMachines implements Rule {
    private static final String PATH = "clusterNetwork.serviceDomainName";
    private static final String PROFILES_DOMAIN = "cluster.local";
    private static final String PROFILE_ANNOTATION = "k8c.io/operating-system-profile";

    /** The profiles in deploy/osps/default of kubermatic/operating-system-manager. */
    private static final Set<String> DEFAULT_PROFILES =
            Set.of("osp-amzn2", "osp-flatcar", "osp-flatcar-cloud-init", "osp-rhel", "osp-rockylinux", "osp-ubuntu");

    @Override
    public String sentence() {
        return "`clusterNetwork.serviceDomainName` should be `cluster.local` if `dynamicWorkers` use a default profile of"
                + " operating-system-manager (warning).";
    }

    @Override
    public List<String> fields() {
        return List.of(PATH, "dynamicWorkers");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        String domain = cluster.clusterNetwork().serviceDomainName();
        List<String> sets = cluster.dynamicWorkers().stream()
                .filter(ServiceDomainOfMachines::usesDefaultProfile)
                .map(DynamicWorker::name)
                .toList();
        if (!sets.isEmpty() && !domain.isEmpty() && !domain.equals(PROFILES_DOMAIN)) {
            findings.warning(
                    PATH,
                    "pods on the machines of " + String.join(", ", sets) + " will not resolve short Service names,"
                            + " because the default profiles of operating-system-manager always use " + PROFILES_DOMAIN
                            + ". Create an OperatingSystemProfile with \"clusterDomain: " + domain
                            + "\" and select it with " + PROFILE_ANNOTATION + " in providerSpec.annotations");
        }
    }

    private static boolean usesDefaultProfile(DynamicWorker set) {
        if (!set.ofMachineController()) {
            return false;
        }
        String profile = set.providerSpec().annotations().getOrDefault(PROFILE_ANNOTATION, "");
        return profile.isEmpty() || DEFAULT_PROFILES.contains(profile);
    }
}
