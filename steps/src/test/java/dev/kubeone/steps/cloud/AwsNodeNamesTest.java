package dev.kubeone.steps.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.addons.objects.ProviderExamples;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.planner.Planner;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes on AWS are named so that the cloud controller manager can find their instances. */
class AwsNodeNamesTest {
    private static final String SHORT = "ip-10-0-1-11";
    private static final String FQDN = SHORT + ".eu-west-1.compute.internal";
    private static final ClusterState MEMBER =
            ClusterState.NONE.toBuilder().kubeletConf(true).complete(true).build();

    @Test
    void aHostWithoutHostnameRegistersWithItsFullyQualifiedName() {
        var plan = install(view(manifest("aws", ""), instance(FQDN), ApiFacts.NONE));

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.steps().filter(step -> step.name().equals("KubeadmInit")))
                .singleElement()
                .satisfies(
                        step -> assertThat(step.inputs().get("KUBEADM_CONFIG")).contains(FQDN));
    }

    @Test
    void otherProvidersUseTheKernelHostName() {
        var view = view(manifest("none", ""), instance(FQDN), ApiFacts.NONE);

        assertThat(nodeName(view)).isEqualTo(SHORT);
        assertThat(install(view).blockers()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                FQDN,
                "ip-10-0-1-11.ec2.internal",
                "i-0123456789abcdef0",
                "i-0123abcd",
                "i-0123456789abcdef0.eu-west-1.compute.internal",
                "i-0123456789abcdef0.corp.example.com"
            })
    void privateDnsNamesAndInstanceIdsAreAccepted(String hostname) {
        var view = view(manifest("aws", hostname), instance(""), ApiFacts.NONE);

        assertThat(nodeName(view)).isEqualTo(hostname);
        assertThat(install(view).blockers()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cp-1", SHORT, SHORT + ".corp.example.com", "cp-1.ec2.internal", "i-am-a-node"})
    void otherNamesAreRefused(String hostname) {
        assertThat(install(view(manifest("aws", hostname), instance(FQDN), ApiFacts.NONE))
                        .blockers())
                .singleElement()
                .satisfies(blocker -> {
                    assertThat(blocker.why()).startsWith("the node name " + hostname + " is neither");
                    assertThat(blocker.next()).contains("aws ec2 describe-instances", "Values=10.0.1.11 ");
                });
    }

    @Test
    void aCustomDhcpDomainIsRefused() {
        assertThat(install(view(manifest("aws", ""), instance(SHORT + ".corp.example.com"), ApiFacts.NONE))
                        .blockers())
                .extracting(Blocker::why)
                .singleElement()
                .asString()
                .startsWith("the node name ip-10-0-1-11.corp.example.com is neither");
    }

    @Test
    void aFailedLookupIsReportedAsSuch() {
        assertThat(install(view(manifest("aws", ""), instance(""), ApiFacts.NONE))
                        .blockers())
                .extracting(Blocker::why)
                .singleElement()
                .asString()
                .startsWith("could not resolve the host's fully qualified name");
    }

    @Test
    void aKubeletWithAProviderIdMayHaveAnyName() {
        var flag = CheckFact.of("kubelet.flags", "--provider-id=aws:///eu-west-1a/i-0123abcd", "/etc/default/kubelet");
        var host = instance(FQDN).toBuilder().checks(List.of(flag)).build();

        assertThat(install(view(manifest("aws", "cp-1"), host, ApiFacts.NONE)).blockers())
                .isEmpty();
    }

    @Test
    void anInstalledNodeKeepsTheNameInItsCertificate() {
        var host =
                Example.with(instance(FQDN), MEMBER.toBuilder().nodeName(SHORT).build());
        var view = view(manifest("aws", ""), host, ApiFacts.NONE);

        assertThat(nodeName(view)).isEqualTo(SHORT);
        assertThat(new AwsNodeNames().blockers(view)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {SHORT, FQDN})
    void anInstalledNodeWithoutAReadableCertificateKeepsItsName(String name) {
        var view = view(manifest("aws", ""), Example.with(instance(FQDN), MEMBER), withNode(name));

        assertThat(nodeName(view)).isEqualTo(name);
        assertThat(view.unlisted().nodes()).isEmpty();
        assertThat(new AwsNodeNames().blockers(view)).isEmpty();
    }

    @Test
    void aReinstalledHostDoesNotInheritTheShortNameOfItsOldNode() {
        assertThat(nodeName(view(manifest("aws", ""), instance(FQDN), withNode(SHORT))))
                .isEqualTo(FQDN);
    }

    @Test
    void theDocumentedExampleIsAcceptedOnUbuntuInstances() {
        var manifest = ProviderExamples.manifest("aws", "1.36.3", "");
        var hosts = manifest.hosts().stream()
                .map(host -> {
                    var name = "ip-" + host.privateAddress().replace('.', '-');
                    return named(Example.bare(host, Example.DEBIAN), name, name + ".ec2.internal");
                })
                .toList();

        assertThat(install(Example.wanted(manifest, new ClusterFacts(hosts, ApiFacts.NONE, FormerHosts.NONE)))
                        .blockers())
                .isEmpty();
    }

    private static KubeOneCluster manifest(String provider, String hostname) {
        var reading = ManifestReader.of("""
                        apiVersion: kubeone.k8c.io/v1beta2
                        kind: KubeOneCluster
                        name: demo
                        versions: {kubernetes: 1.36.3}
                        cloudProvider: {%s: {}}
                        controlPlane: {hosts: [{publicAddress: 192.0.2.11, privateAddress: 10.0.1.11%s}]}
                        """.formatted(provider, hostname.isEmpty() ? "" : ", hostname: " + hostname))
                .read();
        assertThat(reading.problems()).isEmpty();
        return reading.manifest();
    }

    /** Returns a bare instance whose kernel hostname is the short name, as on Ubuntu. */
    private static HostFacts instance(String fqdn) {
        return named(Example.bare(manifest("aws", "").leader(), Example.DEBIAN), SHORT, fqdn);
    }

    private static HostFacts named(HostFacts host, String hostname, String fqdn) {
        return Example.with(
                host, host.machine().toBuilder().hostname(hostname).fqdn(fqdn).build());
    }

    private static ApiFacts withNode(String name) {
        var node = new NodeFacts(name, true, true, true, "1.36.3", List.of(), Map.of(), Map.of(), List.of(), "");
        return ApiFacts.NONE.toBuilder().nodes(List.of(node)).build();
    }

    private static ClusterView view(KubeOneCluster manifest, HostFacts host, ApiFacts api) {
        var facts = host.toBuilder().host(manifest.leader().displayName()).build();
        return Example.wanted(manifest, new ClusterFacts(List.of(facts), api, FormerHosts.NONE));
    }

    private static String nodeName(ClusterView view) {
        return view.hosts().get(0).nodeName();
    }

    private static Plan install(ClusterView view) {
        return Planner.plan(RunKind.INSTALL, view);
    }
}
