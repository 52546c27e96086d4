package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.testing.Tier;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the page "Create a cluster on AWS" with the real OpenTofu, machine-controller, operating-system-manager and
 * cloud controller manager. The output of the commands is printed.
 */
@OnLabHosts
@Chained
@Tag(Tier.RELEASE)
class AwsDemoE2E {
    private static final String OLD = "1.35.4";
    private static final String NEW = "1.36.3";
    private static final Path CACHE = Path.of(System.getenv().getOrDefault("LAB_CACHE", "/var/cache/kubeone-lab"));

    /** Continues the cloudProvider section, with which the page's manifest ends. */
    private static final String FOR_THE_LAB = """
              disableBundledCSIDrivers: true            # the lab has no EBS
            clusterNetwork: {cni: {flannel: {}}}        # the lab's mirror lacks Canal's images
            certificateAuthority: {file: lab-ca.crt}    # signs the emulator's certificate
            addons: {path: addons, addons: [{name: profile, disableTemplating: true}]}
            dynamicWorkers:                             # the profile above installs from the lab's mirror
              - name: demo-pool1
                providerSpec: {operatingSystem: ubuntu, annotations: {k8c.io/operating-system-profile: osp-lab}}
            """;

    private static LabCluster cluster;
    private static EmulatedAws aws;
    private static Path module;
    private static String controlPlane;

    @BeforeAll
    static void account() {
        var hosts = LabHosts.ofChain("", 3, 0);
        hosts.lab("up", "0", "0");
        aws = new EmulatedAws(hosts);
        hosts.lab("down");
        cluster = new LabCluster(hosts, EmulatedAws.CREDENTIALS);
        controlPlane = hosts.controlPlane(1);
        module = cluster.folder().resolve("demo");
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

    @Test
    @Order(1)
    void theModuleCreatesTheControlPlanes() throws IOException {
        System.out.println(cluster.client("init", "--provider", "aws", "--terraform", module.toString())
                .mustSucceed()
                .output());
        Files.writeString(
                module.resolve("terraform.tfvars"),
                """
                region = "%s"
                ssh_cidr = "203.0.113.0/24"
                ssh_private_key_file = "%s"
                ssh_public_key_file = "%2$s.pub"
                apiserver_alternative_names = ["%s"]
                """.formatted(EmulatedAws.REGION, CACHE.resolve("ssh/id_ed25519"), aws.balancerAddress()),
                StandardOpenOption.APPEND);
        LabCluster.write(
                module.resolve("addons/profile/profile.yaml"), Checkout.read("lab/cloud/addons/profile/profile.yaml"));
        writeManifest(OLD);

        tofu("init");
        tofu("apply", "-auto-approve");

        assertThat(aws.inventory().required("instances"))
                .hasSize(3)
                .allMatch(instance -> instance.path("hopLimit").asInt() == 3
                        && instance.path("policies").size() == 1);
    }

    @Test
    @Order(2)
    void temporaryCredentialsAreRefusedBeforeAnyChange() {
        var file = LabCluster.write(cluster.folder().resolve("temporary.yaml"), "AWS_ACCESS_KEY_ID: ASIALAB\n");

        for (var command : List.of("plan", "apply")) {
            var refused = finish(start(command, "-c", file.toString()));
            assertThat(refused.code()).isNotZero();
            assertThat(refused.output()).contains("set MC_AWS_ACCESS_KEY_ID");
        }
    }

    @Test
    @Order(3)
    void theInstallEndsWithTwoMachines() {
        finish(start("apply", "-y", "--accept-new-host-keys")).mustSucceed();

        assertNodesAreTheInstances(OLD);
        assertThat(aws.instances("pool1"))
                .hasSize(2)
                .allMatch(id -> aws.inventory()
                        .requiredAt("/instances/" + id + "/policies")
                        .isEmpty());
        assertThat(onControlPlane("iptables -t nat -S OUTPUT")).doesNotContain("kubeone");
        assertThat(finish(start("plan")).mustSucceed().output()).contains("othing to do");

        assertThat(cluster.history("demo") + cluster.workerOutput() + cluster.stateFiles())
                .doesNotContain(EmulatedAws.SECRET_KEY);
        System.out.println(
                cluster.client("machines", "list", "demo").mustSucceed().output());
    }

    @Test
    @Order(4)
    void terraformKeepsTheRuleOfAServicesLoadBalancer() {
        var before = rulesOfNodes();

        kubectl("create service loadbalancer web --tcp=80:8080");
        kubectl("wait service/web --for=jsonpath='{.status.loadBalancer.ingress}' --timeout=2m");

        assertThat(aws.inventory().requiredAt("/serviceBalancers/0"))
                .extracting(JsonNode::asText)
                .hasSameElementsAs(aws.instances("pool1"));
        assertThat(rulesOfNodes()).isEqualTo(before + 1);
        assertThat(tofu("plan", "-detailed-exitcode")).contains("No changes.");
    }

    @Test
    @Order(5)
    void anUpgradeReplacesTheMachinesAlthoughItsWorkerIsKilled() {
        var before = aws.instances("pool1");
        writeManifest(NEW);

        try (var probe = new ApiProbe(cluster.hosts(), 2, URI.create("https://" + aws.balancerAddress() + ":6443"));
                var client = start("start-upgrade", "-y")) {
            Awaitility.await("the first new machine")
                    .atMost(Duration.ofMinutes(20))
                    .pollInterval(Duration.ofSeconds(2))
                    .failFast(() -> assertThat(client.alive()).as(client.text()).isTrue())
                    .until(() -> !before.containsAll(aws.instances("pool1")));
            cluster.replaceWorker();
            finish(client).mustSucceed();
            System.out.println(probe.summary());
            assertThat(probe.failed()).as(cluster.hosts().balancerLog()).isEmpty();
        }

        assertThat(aws.instances("pool1")).doesNotContainAnyElementsOf(before);
        assertNodesAreTheInstances(NEW);
    }

    @Test
    @Order(6)
    void aTerminatedInstanceIsReplaced() {
        aws.terminate(aws.instances("pool1").get(0));

        Awaitility.await("the replacement")
                .atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(() -> assertNodesAreTheInstances(NEW));
    }

    @Test
    @Order(7)
    void aStateWithoutGenerationsKeepsItsInstances() {
        var before = aws.instances("cp-");
        for (var resource : List.of("aws_instance.control_plane", "aws_lb_target_group_attachment.api")) {
            for (var index = 0; index < 3; index++) {
                tofu("state", "mv", resource + "[\"1-" + (index + 1) + "\"]", resource + "[" + index + "]");
            }
        }

        assertThat(tofu("apply", "-auto-approve")).contains("has moved to", "0 added, 0 changed, 0 destroyed");
        assertThat(aws.instances("cp-")).isEqualTo(before);
    }

    @Test
    @Order(8)
    void aNewImageReplacesTheControlPlanes() throws IOException {
        var old = aws.instances("cp-");
        var oldImage = image(old.get(0));
        aws.publishImage();

        generations("[1, 2]");
        awaitBalancer(log -> log.contains("3 active and 6 backup servers left"));
        assertThat(aws.instances("cp-")).hasSize(6).containsAll(old);
        try (var probe = new ApiProbe(cluster.hosts(), 2, URI.create("https://" + aws.balancerAddress() + ":6443"))) {
            finish(start("apply", "--remove-hosts", "-y", "--accept-new-host-keys"))
                    .mustSucceed();
            controlPlane = cluster.hosts().controlPlane(2) + "-1";
            System.out.println(probe.summary());
            assertThat(probe.failed()).as(cluster.hosts().balancerLog()).isEmpty();
        }
        generations("[2]");
        awaitBalancer(log -> log.contains("Loading success") && !log.contains(" is DOWN"));

        assertThat(aws.instances("cp-"))
                .hasSize(3)
                .doesNotContainAnyElementsOf(old)
                .noneMatch(id -> image(id).equals(oldImage));
        assertNodesAreTheInstances(NEW);
        finish(start("drift")).mustSucceed();
    }

    private static void generations(String list) throws IOException {
        Files.writeString(module.resolve("generations.auto.tfvars"), "control_plane_generations = " + list + "\n");
        tofu("apply", "-auto-approve");
    }

    /** The emulator restarts its load balancer a moment after the targets have changed. AWS keeps serving. */
    private static void awaitBalancer(Predicate<String> log) {
        Awaitility.await("the load balancer's new targets")
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(cluster.hosts()::balancerLog, log);
    }

    private static String image(String instance) {
        return aws.inventory().requiredAt("/instances/" + instance + "/image").asText();
    }

    @Test
    @Order(9)
    void aResetAndADestroyLeaveNothing() {
        finish(start("start-reset", "-y", "--remove-lb-services")).mustSucceed();
        assertThat(aws.instances("pool1")).isEmpty();
        assertThat(aws.inventory().required("serviceBalancers")).isEmpty();

        tofu("destroy", "-auto-approve");

        assertThat(aws.instances("")).isEmpty();
        assertThat(aws.inventory().required("ingressRules").fieldNames())
                .toIterable()
                .containsExactly("default");
    }

    @Test
    @Order(10)
    void theModulesPolicyAllowsEveryCallWithAnInstanceProfile() throws IOException {
        var calls = aws.inventory()
                .required("profileCalls")
                .valueStream()
                .map(JsonNode::asText)
                .toList();

        assertThat(calls).contains("ec2:DescribeInstances", "elasticloadbalancing:CreateLoadBalancer");
        // AWS requires no permission for this one.
        assertThat(AwsPolicy.ofControlPlanes().denied(calls)).isSubsetOf("sts:GetCallerIdentity");
    }

    /** The page's manifest, followed by what the lab needs. */
    private static void writeManifest(String version) {
        var blocks = Pattern.compile("(?s)```yaml\n(.*?)```")
                .matcher(Checkout.read("docs/getting-started/aws.md"))
                .results()
                .map(block -> block.group(1));
        LabCluster.write(
                module.resolve("kubeone.yaml"),
                (blocks.collect(Collectors.joining()) + FOR_THE_LAB)
                        .replace(OLD, version)
                        .replace("lab-ca.crt", CACHE.resolve("tls/ca.crt").toString()));
    }

    private static void assertNodesAreTheInstances(String version) {
        var nodes = kubectl(
                "get nodes -o jsonpath='{range .items[*]}{.spec.providerID} {.metadata.name} {.status.nodeInfo.kubeletVersion}"
                        + " {.metadata.labels.topology\\.kubernetes\\.io/zone}{\"\\n\"}{end}'");
        assertThat(nodes.lines())
                .hasSize(5)
                .allMatch(node ->
                        node.matches("aws:///(us-east-1[abc])/i-\\w+ ip-\\S+[.]ec2[.]internal v" + version + " \\1"))
                .extracting(node -> node.replaceFirst(".*/(i-\\w+) .*", "$1"))
                .hasSameElementsAs(aws.instances(""));
        assertThat(kubectl("get nodes --no-headers | awk '{print $2}'").lines()).containsOnly("Ready");
    }

    private static int rulesOfNodes() {
        return aws.inventory().requiredAt("/ingressRules/demo-nodes").asInt();
    }

    private static String tofu(String... arguments) {
        var output = aws.tofu(module, arguments);
        output.lines()
                .filter(line -> line.matches("\\w+ complete!.*|No changes.*"))
                .forEach(System.out::println);
        return output;
    }

    private static Program start(String... arguments) {
        var all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("-m", module.resolve("kubeone.yaml").toString(), "-t", module.toString()));
        return cluster.startClient(all);
    }

    private static Program.Ended finish(Program client) {
        try (client) {
            var ended = client.await(Duration.ofMinutes(15));
            System.out.println(ended.output());
            return ended;
        }
    }

    private static String kubectl(String arguments) {
        return onControlPlane("kubectl --kubeconfig /etc/kubernetes/admin.conf " + arguments);
    }

    private static String onControlPlane(String command) {
        return cluster.hosts().onHost(controlPlane, command);
    }
}
