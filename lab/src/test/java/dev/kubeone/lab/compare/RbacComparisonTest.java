package dev.kubeone.lab.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.objects.Manifests;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Permissions are compared by their effect, not by how roles are named or rules are written. */
class RbacComparisonTest {
    private static final String READ_PODS = "{apiGroups: [''], resources: [pods], verbs: [get]}";

    @Test
    void rulesAreExpandedByGroupResourceAndVerb() {
        var upstream =
                clusterWide("a", "{apiGroups: [a.io, b.io], resources: [cats, dogs], verbs: [get, list, watch]}");
        var ours = clusterWide("x", "{apiGroups: [a.io, b.io], resources: [cats], verbs: [get, list, watch]}")
                + clusterWide("z", "{apiGroups: [a.io], resources: [dogs], verbs: [list]}");

        assertThat(missing(upstream, ours))
                .containsExactly(
                        "ServiceAccount/app: permission get+watch dogs.a.io",
                        "ServiceAccount/app: permission get+list+watch dogs.b.io");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            resources: [pods/status]              | resources: ['*']                      |
            resources: [pods/status]              | resources: ['*/status']               |
            resources: [pods/status]              | resources: [pods]                     | pods/status
            resources: [pods]                     | resources: ['*/status']               | pods
            resources: ['*']                      | resources: [pods]                     | *
            resources: [pods], resourceNames: [a] | resources: [pods]                     |
            resources: [pods], resourceNames: [a] | resources: [pods], resourceNames: [b] | pods named a
            resources: [pods]                     | resources: [pods], resourceNames: [a] | pods
            nonResourceURLs: [/metrics/slis]      | nonResourceURLs: ['/metrics/*']       |
            nonResourceURLs: [/metrics]           | nonResourceURLs: ['*']                |
            nonResourceURLs: [/metrics]           | resources: ['*']                      | /metrics
            """)
    void wildcardsAndNamesMatchAsInTheApiServer(String theirs, String our, String lacking) {
        var rule = "{apiGroups: [''], verbs: [get], %s}";

        assertThat(missing(clusterWide("a", rule.formatted(theirs)), clusterWide("a", rule.formatted(our))))
                .isEqualTo(lacking == null ? List.of() : List.of("ServiceAccount/app: permission get " + lacking));
    }

    @Test
    void wildcardVerbsAndGroupsCoverOthersButAreNotCoveredByThem() {
        var everything = clusterWide("a", "{apiGroups: ['*'], resources: [pods], verbs: ['*']}");

        assertThat(missing(clusterWide("a", READ_PODS), everything)).isEmpty();
        assertThat(missing(everything, clusterWide("a", READ_PODS)))
                .containsExactly("ServiceAccount/app: permission * pods.*");
    }

    @Test
    void aNamespacedPermissionCoversOnlyItsNamespace() {
        assertThat(missing(namespaced("one"), clusterWide("a", READ_PODS))).isEmpty();
        assertThat(missing(namespaced("one"), namespaced("two")))
                .containsExactly("ServiceAccount/app: permission get pods in one");
        assertThat(missing(clusterWide("a", READ_PODS), namespaced("one")))
                .containsExactly("ServiceAccount/app: permission get pods");
    }

    @Test
    void aRoleGrantsNothingUnlessItIsBoundToTheWorkloadsAccount() {
        var unbound = role("a", "{}", READ_PODS);
        var lacking = "ServiceAccount/app: permission get pods";

        assertThat(missing(clusterWide("a", READ_PODS), unbound)).containsExactly(lacking);
        assertThat(missing(clusterWide("a", READ_PODS), unbound + binding("a", "another")))
                .containsExactly(lacking);
    }

    @Test
    void accountsAndNamespacesMayHaveOtherNamesUpstream() {
        var upstream = deployment("vendor", "theirs")
                + namespaced("vendor").replace("name: app, namespace: kube-system", "name: theirs, namespace: vendor");

        assertThat(lines(upstream, deployment("kube-system", "app") + namespaced("kube-system")))
                .isEmpty();
        assertThat(lines(upstream, deployment("kube-system", "app")))
                .containsExactly("ServiceAccount/theirs: permission get pods in kube-system");
    }

    @Test
    void eachOfOurAccountsIsComparedWhereUpstreamSharesOne() {
        var webhook = "{name: webhook, namespace";
        var role = clusterWide("a", READ_PODS);

        assertThat(missing(
                        role + deployment("kube-system", "app").replace("{name: app, namespace", webhook),
                        role + deployment("kube-system", "hook").replace("{name: app, namespace", webhook)))
                .containsExactly("ServiceAccount/app/hook: permission get pods");
    }

    @Test
    void anAccountWithoutAWorkloadIsComparedByName() {
        var plugin = role("a", "{}", READ_PODS) + binding("a", "plugin");

        assertThat(missing(plugin, plugin)).isEmpty();
        assertThat(missing(plugin, clusterWide("a", READ_PODS)))
                .containsExactly("ServiceAccount/plugin: permission get pods");
    }

    @Test
    void aRoleThatUpstreamDoesNotDefineMustBeBound() {
        var delegator = binding("system:auth-delegator", "app");

        assertThat(missing(delegator, delegator)).isEmpty();
        assertThat(missing(delegator, ""))
                .containsExactly("ServiceAccount/app: binding ClusterRole/system:auth-delegator");
    }

    @Test
    void aggregatedRolesCount() {
        var toView = role("a", "{rbac.authorization.k8s.io/aggregate-to-view: 'true'}", READ_PODS);
        var bySelector = role("part", "{part: 'yes'}", READ_PODS) + binding("whole", "app") + """
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: whole}
                aggregationRule: {clusterRoleSelectors: [{matchLabels: {part: 'yes'}}]}
                """;

        assertThat(missing(toView, "")).containsExactly("ClusterRole/view: permission get pods");
        assertThat(missing(bySelector, "")).containsExactly("ServiceAccount/app: permission get pods");
    }

    private static List<String> missing(String upstream, String ours) {
        var workload = deployment("kube-system", "app");
        return lines(workload + upstream, workload + ours);
    }

    private static List<String> lines(String upstream, String ours) {
        return Comparison.of(Manifests.parse(upstream), Manifests.parse(ours), "kube-system").stream()
                .map(Omission::line)
                .toList();
    }

    private static String deployment(String namespace, String account) {
        return """
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: app, namespace: %s}
                spec: {template: {spec: {serviceAccountName: %s, containers: [{name: main, image: app}]}}}
                """.formatted(namespace, account);
    }

    private static String clusterWide(String name, String rule) {
        return role(name, "{}", rule) + binding(name, "app");
    }

    private static String role(String name, String labels, String rule) {
        return """
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: %s, labels: %s}
                rules: [%s]
                """.formatted(name, labels, rule);
    }

    private static String binding(String role, String account) {
        return """
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: binding}
                roleRef: {kind: ClusterRole, name: '%s'}
                subjects: [{kind: ServiceAccount, name: %s, namespace: kube-system}]
                """.formatted(role, account);
    }

    private static String namespaced(String namespace) {
        return """
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: reader, namespace: %1$s}
                rules: [%2$s]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: reader, namespace: %1$s}
                roleRef: {kind: Role, name: reader}
                subjects: [{kind: ServiceAccount, name: app, namespace: kube-system}]
                """.formatted(namespace, READ_PODS);
    }
}
