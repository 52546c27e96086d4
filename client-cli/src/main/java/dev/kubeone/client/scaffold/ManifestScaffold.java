package dev.kubeone.client.scaffold;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.manifests.reading.ManifestProblem;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.terraform.TerraformFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/** Generates a valid starter manifest, with comments on the values that the operator must supply. */
final class ManifestScaffold {
    static final String FILE = "kubeone.yaml";

    private static final Set<String> WITH_CLOUD_CONFIG = Set.of("azure", "openstack", "vsphere");

    private static final String HEAD = """
            # List all fields with kubeone-client config print --full. Validate this file with kubeone-client validate%s
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: %s

            versions:
              kubernetes: %s

            cloudProvider:
              %s: %s
            %s
            clusterNetwork:
              cni:
                canal: {}

            addons:
              path: ./addons
            """;

    private static final String CLOUD_CONFIG = """
              # Cloud controller configuration: env:NAME or file:PATH, resolved on the worker.
              cloudConfig: env:CLOUD_CONFIG
            """;

    private static final String CSI_CONFIG = """
              # CSI driver configuration, in the same format.
              csiConfig: env:CSI_CONFIG
            """;

    private static final String HOSTS = """

            # The API address for clients and nodes: a load balancer that forwards TCP port 6443 to all control plane hosts.
            # On your own network, replace host and port with virtualIP: a free address, which the control planes then serve.
            apiEndpoint:
              host: 192.0.2.10
              port: 6443

            # The SSH settings of the first host are merged into the others. The key file is read on the worker.
            controlPlane:
              hosts:
                - &access
                  publicAddress: 192.0.2.11
                  hostname: cp-1
                  sshUsername: ubuntu
                  sshPrivateKeyFile: ~/.ssh/id_ed25519
                - <<: *access
                  publicAddress: 192.0.2.12
                  hostname: cp-2
                - <<: *access
                  publicAddress: 192.0.2.13
                  hostname: cp-3

            staticWorkers:
              hosts:
                - <<: *access
                  publicAddress: 192.0.2.21
                  hostname: worker-1
            """;

    private static final String AWS_NODE_NAMES = """

            # hostname is omitted, so each node is named after its instance's private DNS name, which the AWS cloud controller
            # manager looks up. If the VPC has a custom DHCP domain, set hostname to the private DNS name or the instance ID.
            """;

    private static final String FROM_TERRAFORM = """

            # Hosts, API endpoint and worker sets come from Terraform: pass -t . to every command.
            """;

    /** Placeholder Terraform output, used to validate the manifest before any hosts exist. */
    private static final String OUTPUTS = """
            {"kubeone_hosts": {"value": {"control_plane": {"public_address": ["192.0.2.11"], "ssh_user": "ubuntu"}}},
             "kubeone_api": {"value": {"endpoint": "192.0.2.10"}}}
            """;

    private ManifestScaffold() {}

    static String of(InitOptions options) {
        var config = (WITH_CLOUD_CONFIG.contains(options.provider()) ? CLOUD_CONFIG : "")
                + (options.provider().equals("vsphere") ? CSI_CONFIG : "");
        // KubeVirt is the only provider with a required setting.
        var block = options.provider().equals("kubevirt") ? "{infraNamespace: tenant-a}" : "{}";
        var head = HEAD.formatted(
                options.terraform() ? " -t ." : "",
                options.cluster(),
                options.version(),
                options.provider(),
                block,
                config);
        return head + (options.terraform() ? FROM_TERRAFORM : hosts(options.provider()));
    }

    private static String hosts(String provider) {
        return provider.equals("aws") ? HOSTS.replaceAll(" +hostname: .*\n", "") + AWS_NODE_NAMES : HOSTS;
    }

    /** Returns the validation errors of the manifest that the options would produce. */
    static List<String> problems(InitOptions options) {
        var outputs = options.terraform()
                ? new TerraformFile("Terraform", OUTPUTS.getBytes(StandardCharsets.UTF_8))
                : TerraformFile.NONE;
        var reading = ManifestReader.of(of(options)).named(FILE).over(outputs).read();
        if (reading.good() && !reading.manifest().name().equals(options.cluster())) {
            return List.of("\"" + options.cluster() + "\" is not a valid cluster name");
        }
        if (reading.good() && KubernetesReleases.bundled().isUpgradeOnly(options.version())) {
            return List.of(
                    "Kubernetes " + options.version() + " can be upgraded but not installed; use a version such as "
                            + KubernetesReleases.bundled().defaultVersion());
        }
        if (reading.problems().stream().anyMatch(problem -> problem.path().isEmpty())) {
            return List.of("\"" + options.cluster() + "\" is not a valid cluster name, or \"" + options.version()
                    + "\" is not a valid version");
        }
        return reading.problems().stream().map(ManifestProblem::withoutPosition).toList();
    }
}
