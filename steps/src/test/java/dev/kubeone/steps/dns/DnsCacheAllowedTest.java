package dev.kubeone.steps.dns;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.ObservedCluster;
import dev.kubeone.steps.planner.Planner;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DnsCacheAllowedTest {
    private static final String CORE_DNS =
            "{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}},"
                    + " podSelector: {matchLabels: {k8s-app: kube-dns}}}";
    private static final String DNS = "ports: [{protocol: UDP, port: 53}]";

    private final ObservedCluster cluster =
            new ObservedCluster().with("clusterNetwork: {cni: {canal: {}}}\nfeatures: {nodeLocalDNS: {deploy: true}}");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {to: [CORE], PORT}                                                           | true
            {to: [{namespaceSelector: {}}]}                                              | true
            {to: [CORE, {ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8]}}], PORT}       | true
            {to: [CORE], PORT}, {ports: [{protocol: TCP, port: 443}]}                    | true
            {to: [CORE, {ipBlock: {cidr: 10.96.0.10/32}}], PORT}                         | false
            {to: [CORE], PORT}, {PORT}                                                   | false
            {to: [{podSelector: {}}]}                                                    | false
            {to: [{namespaceSelector: {}, podSelector: {matchLabels: {app: database}}}]} | false
            ''                                                                           | false
            """)
    void onlyAPolicyThatWouldLoseDnsBlocksTheCache(String rules, boolean blocks) throws Exception {
        var blockers = blockers(policy("dns", "{}", rules));

        assertThat(blockers).hasSize(blocks ? 1 : 0).allMatch(text -> text.matches("DnsCacheAllowed: .*: shop/dns"));
    }

    @Test
    void anotherPolicyForTheSamePodsCanAllowTheCache() throws Exception {
        var dns = policy("dns", "{matchLabels: {app: web}}", "{to: [CORE], PORT}");
        var rule = "{to: [{ipBlock: {cidr: 10.96.0.10/32}}], PORT}";

        assertThat(blockers(dns, policy("cache", "{}", rule))).isEmpty();
        assertThat(blockers(dns, policy("cache", "{matchLabels: {app: other}}", rule)))
                .hasSize(1);
    }

    @Test
    void policiesAreReadOnlyBeforeTheCacheIsAdded() {
        assertThat(DnsCacheGuards.DnsCacheAllowed.concerns(cluster.view())).isTrue();
        cluster.api =
                cluster.api.toBuilder().components(List.of("nodelocaldns")).build();
        assertThat(DnsCacheGuards.DnsCacheAllowed.concerns(cluster.view())).isFalse();
    }

    private List<String> blockers(JsonNode... policies) {
        var view = cluster.view().fixingAll().inspecting(new EgressPolicies(List.of(policies)));
        return ObservedCluster.blockers(Planner.plan(RunKind.APPLY, view));
    }

    private static JsonNode policy(String name, String pods, String rules) throws Exception {
        return new YAMLMapper()
                .readTree(
                        "{metadata: {namespace: shop, name: %s}, spec: {podSelector: %s, policyTypes: [Egress], egress: [%s]}}"
                                .formatted(
                                        name,
                                        pods,
                                        rules.replace("CORE", CORE_DNS).replace("PORT", DNS)));
    }
}
