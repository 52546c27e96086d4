package dev.kubeone.manifests.rules;

import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.model.manifest.DynamicWorker;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Set;

/** Rules about machines. */
final class MachineRules {
    private static final String PROFILES_DOMAIN = "cluster.local";
    private static final String PROFILE_ANNOTATION = "k8c.io/operating-system-profile";
    /** The profiles in deploy/osps/default of kubermatic/operating-system-manager. */
    private static final Set<String> DEFAULT_PROFILES =
            Set.of("osp-amzn2", "osp-flatcar", "osp-flatcar-cloud-init", "osp-rhel", "osp-rockylinux", "osp-ubuntu");

    static final List<Rule> ALL = List.of(
            new Rule(
                    "NoMachinesWithoutProvider",
                    "The `none` provider does not support `machineController.deploy` or "
                            + "`operatingSystemManager.deploy`.",
                    List.of("machineController.deploy", "operatingSystemManager.deploy"),
                    MachineRules::noMachinesWithoutProvider),
            new Rule(
                    "SystemManagerNeedsController",
                    "`operatingSystemManager.deploy` requires machine-controller.",
                    List.of("operatingSystemManager.deploy", "machineController.deploy"),
                    MachineRules::systemManagerNeedsController),
            new Rule(
                    "DynamicWorkersNeedController",
                    "`dynamicWorkers` requires machine-controller or `clusterAPI`.",
                    List.of("dynamicWorkers", "dynamicWorkers[].clusterAPI", "machineController.deploy"),
                    MachineRules::dynamicWorkersNeedController),
            new Rule(
                    "DistinctWorkerSets",
                    "Names must be unique within `dynamicWorkers` .",
                    List.of("dynamicWorkers[].name"),
                    MachineRules::distinctWorkerSets),
            new Rule(
                    "ServiceDomainOfMachines",
                    "`clusterNetwork.serviceDomainName` should be `cluster.local` if `dynamicWorkers` use a default profile of"
                            + " operating-system-manager (warning).",
                    List.of("clusterNetwork.serviceDomainName", "dynamicWorkers"),
                    MachineRules::serviceDomainOfMachines));

    private MachineRules() {}

    /** Machines cannot be provisioned without a cloud provider. */
    private static void noMachinesWithoutProvider(KubeOneCluster cluster, Diagnostics diagnostics) {
        if (!cluster.cloudProvider().name().equals("none")) {
            return;
        }
        if (Boolean.TRUE.equals(cluster.machineController().deploy())) {
            diagnostics.problem(
                    "machineController.deploy", "is not supported with the none provider", "Remove the field");
        }
        if (Boolean.TRUE.equals(cluster.operatingSystemManager().deploy())) {
            diagnostics.problem(
                    "operatingSystemManager.deploy", "is not supported with the none provider", "Remove the field");
        }
    }

    /** operating-system-manager configures the machines that machine-controller provisions. */
    private static void systemManagerNeedsController(KubeOneCluster cluster, Diagnostics diagnostics) {
        boolean manager = Boolean.TRUE.equals(cluster.operatingSystemManager().deploy());
        boolean controller = Boolean.TRUE.equals(cluster.machineController().deploy());
        boolean none = cluster.cloudProvider().name().equals("none");
        if (manager && !controller && !none && !diagnostics.unreadWithin("machineController")) {
            diagnostics.problem(
                    "operatingSystemManager.deploy",
                    "operating-system-manager requires machine-controller",
                    "Deploy both or neither");
        }
    }

    /** Dynamic workers are provisioned only by machine-controller or Cluster API. */
    private static void dynamicWorkersNeedController(KubeOneCluster cluster, Diagnostics diagnostics) {
        boolean controller = Boolean.TRUE.equals(cluster.machineController().deploy());
        boolean unsure = diagnostics.unreadWithin("machineController") || diagnostics.unreadWithin("cloudProvider");
        boolean needed = cluster.dynamicWorkers().stream().anyMatch(DynamicWorker::ofMachineController);
        if (needed && !controller && !unsure) {
            diagnostics.problem(
                    "dynamicWorkers",
                    "requires machine-controller, which is not deployed",
                    "Use staticWorkers, set machineController.deploy, or reference Cluster API templates under "
                            + "clusterAPI");
        }
    }

    /** MachineDeployments are identified by name. */
    private static void distinctWorkerSets(KubeOneCluster cluster, Diagnostics diagnostics) {
        var names = cluster.dynamicWorkers().stream().map(DynamicWorker::name).toList();
        for (int i = 0; i < names.size(); i++) {
            int first = names.indexOf(names.get(i));
            if (!names.get(i).isEmpty() && first < i) {
                diagnostics.problem(
                        "dynamicWorkers[" + i + "].name",
                        "dynamicWorkers[" + first + "] has the same name",
                        "Choose another name");
            }
        }
    }

    /** Warns that the default profiles of operating-system-manager hard-code the kubelet's {@code clusterDomain}. */
    private static void serviceDomainOfMachines(KubeOneCluster cluster, Diagnostics diagnostics) {
        String domain = cluster.clusterNetwork().serviceDomainName();
        List<String> sets = cluster.dynamicWorkers().stream()
                .filter(MachineRules::usesDefaultProfile)
                .map(DynamicWorker::name)
                .toList();
        if (!sets.isEmpty() && !domain.isEmpty() && !domain.equals(PROFILES_DOMAIN)) {
            diagnostics.warning(
                    "clusterNetwork.serviceDomainName",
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
