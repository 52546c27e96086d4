package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.Program.Ended;
import dev.kubeone.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the real AWS cloud controller manager against moto, which emulates the AWS API. The lab hosts are registered as
 * moto instances.
 */
@OnLabHosts
@Chained
@Tag(Tier.RELEASE)
class AwsE2E {
    private static final String PORT = "5995";
    private static final Path PYTHON =
            Path.of(System.getenv().getOrDefault("LAB_CACHE", "/var/cache/kubeone-lab"), "moto/bin/python3");

    private static LabCluster cluster;
    private static Program aws;
    private static String api;
    private static Path manifest;

    @BeforeAll
    static void hosts() {
        assertThat(PYTHON).as("install it with: lab/lab mirror-aws").exists();
        cluster = new LabCluster(
                1, 1, Map.of("AWS_ACCESS_KEY_ID", "lab-key", "AWS_SECRET_ACCESS_KEY", "mark3r-of-an-aws-key"));
        var addresses = new ArrayList<String>();
        var text = cluster.hosts().manifest("aws");
        for (var host : List.of(cluster.hosts().controlPlane(1), cluster.hosts().worker(1))) {
            var address = cluster.hosts().onHost(host, "hostname -i").strip();
            addresses.add(address);
            text = text.replace("      hostname: " + host + "\n", "");
            nameLikeAnUbuntuInstance(host, address);
            // The lab has no metadata service, and requests must not reach one outside the lab.
            cluster.hosts().onHost(host, "ip route add unreachable 169.254.169.254/32");
        }
        api = addresses.get(0).replaceFirst("\\d+$", "1");
        manifest = cluster.write("aws", text.replace("  none: {}\n", cloud(startAws(addresses))) + """
                addons:
                  addons: [{name: ccm-aws, params: {STATIC_CREDENTIALS: "true"}}]
                machineController: {deploy: false}
                operatingSystemManager: {deploy: false}
                """);
    }

    /** Sets the short name as the hostname. The private DNS name is available only through the resolver. */
    private static void nameLikeAnUbuntuInstance(String host, String address) {
        var fqdn = nameOf(address);
        var hostname = fqdn.substring(0, fqdn.indexOf('.'));
        cluster.hosts()
                .onHost(
                        host,
                        "hostnamectl set-hostname %s; echo '%s %s %1$s' >>/etc/hosts"
                                .formatted(hostname, address, fqdn));
    }

    /** Returns the VPC and subnet IDs. */
    private static String[] startAws(List<String> addresses) {
        var command = new ArrayList<>(List.of(script(), "serve", api, PORT, "aws"));
        command.addAll(addresses);
        command.add(0, PYTHON.toString());
        aws = Program.start(Map.of(), command);
        return Awaitility.await("AWS")
                .atMost(Duration.ofMinutes(2))
                .failFast(() -> assertThat(aws.alive()).as(aws.text()).isTrue())
                .until(
                        () -> aws.text()
                                .lines()
                                .filter(line -> line.startsWith("vpc-"))
                                .findFirst(),
                        found -> found.isPresent())
                .orElseThrow()
                .split(" ");
    }

    private static String cloud(String[] network) {
        return """
                  aws: {}
                  external: true
                  disableBundledCSIDrivers: true
                  cloudConfig: |
                    [global]
                    Region=us-east-1
                    Zone=us-east-1a
                    VPC=%s
                    SubnetID=%s
                    KubernetesClusterID=aws
                    [ServiceOverride "1"]
                    Service=EC2
                    Region=us-east-1
                    URL=http://%3$s:%4$s
                    SigningRegion=us-east-1
                    SigningName=ec2
                    [ServiceOverride "2"]
                    Service=Elastic Load Balancing
                    Region=us-east-1
                    URL=http://%3$s:%4$s
                    SigningRegion=us-east-1
                    SigningName=elasticloadbalancing
                """.formatted(network[0], network[1], api, PORT);
    }

    private static String script() {
        return Checkout.ROOT.resolve("lab/cloud/aws.py").toString();
    }

    private static String nameOf(String address) {
        return "ip-" + address.replace('.', '-') + ".ec2.internal";
    }

    @AfterAll
    static void remove() {
        if (cluster != null) {
            cluster.close();
        }
        if (aws != null) {
            aws.close();
        }
    }

    @BeforeEach
    void install() {
        cluster.once(() -> cluster.install(manifest).mustSucceed());
    }

    @Test
    @Order(1)
    void nodesAreInstancesWithZoneAndProviderId() {
        assertThat(kubectl("get nodes -o jsonpath='{range .items[*]}{.spec.providerID} {.spec.taints[*].key}"
                                + " {.metadata.labels.topology\\.kubernetes\\.io/zone}{\"\\n\"}{end}'")
                        .lines())
                .hasSize(2)
                .allMatch(line -> line.matches("aws:///us-east-1a/i-\\w+ .*us-east-1a"))
                .noneMatch(line -> line.contains("uninitialized"));
        assertThat(kubectl("get nodes -o name").lines()).allMatch(node -> node.matches("node/ip-.*[.]ec2[.]internal"));
        assertThat(plan().output()).contains("othing to do");
    }

    @Test
    @Order(2)
    void aServiceGetsItsLoadBalancerAndLosesIt() {
        kubectl("create service loadbalancer web --tcp=80:8080");
        try {
            Awaitility.await("the load balancer")
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> !kubectl("get service web -o jsonpath='{.status.loadBalancer.ingress[*].hostname}'")
                            .isEmpty());
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    kubectl("-n kube-system logs daemonset/aws-cloud-controller-manager --tail=60"), e);
        }
        assertThat(balancers()).matches("80 i-\\w+");

        kubectl("delete service web --timeout=2m");
        assertThat(balancers()).isEmpty();
    }

    @Test
    @Order(3)
    void theKeyIsInNoHistoryAndNoLog() {
        assertThat(kubectl("-n kube-system get secret kubeone-ccm-credentials -o jsonpath='{.data}'"))
                .contains("AWS_SECRET_ACCESS_KEY");
        assertThat(cluster.history("aws") + cluster.workerOutput() + cluster.stateFiles())
                .doesNotContain("mark3r-of-an-aws-key");
    }

    private static Ended plan() {
        return cluster.client("plan", "-m", manifest.toString());
    }

    private static String balancers() {
        return Program.run(Map.of(), PYTHON.toString(), script(), "balancers", api, PORT)
                .mustSucceed()
                .output()
                .strip();
    }

    private static String kubectl(String arguments) {
        return cluster.hosts()
                .onHost(cluster.hosts().controlPlane(1), "kubectl --kubeconfig /etc/kubernetes/admin.conf " + arguments)
                .strip();
    }
}
