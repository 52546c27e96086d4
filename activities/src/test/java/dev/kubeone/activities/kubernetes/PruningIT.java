package dev.kubeone.activities.kubernetes;

import static dev.kubeone.activities.kubernetes.AddonCluster.Wanted.NOTHING;
import static dev.kubeone.activities.kubernetes.ExampleObjects.claim;
import static dev.kubeone.activities.kubernetes.ExampleObjects.configMap;
import static dev.kubeone.activities.kubernetes.ExampleObjects.definition;
import static dev.kubeone.activities.kubernetes.ExampleObjects.deployment;
import static dev.kubeone.activities.kubernetes.ExampleObjects.namespace;
import static dev.kubeone.activities.kubernetes.ExampleObjects.object;
import static dev.kubeone.activities.kubernetes.ExampleObjects.pump;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.activities.kubernetes.AddonCluster.Wanted;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.testing.NeedsLab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which objects pruning deletes, keeps or transfers, with a real API server and the Helm library. */
@NeedsLab
class PruningIT {
    private static final String DELETED = "deleted";
    private static final String CLAIM_SPEC = "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}";

    @TempDir
    private static Path folder;

    private static AddonCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = new AddonCluster(folder);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void forgetEarlierTests() {
        cluster.forget();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRoleMayHaveAnyName(boolean chart) {
        var role = "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: 'ops: who? #" + chart
                + " é'}}";
        var before = chart ? NOTHING.release("roles", "", role) : NOTHING.addon("roles", role);

        cluster.apply(before);
        assertThat(roles()).contains("ops: who? #" + chart + " é");
        assertThat(cluster.plan(before).steps()).isEmpty();

        cluster.apply(NOTHING);
        assertThat(roles()).noneMatch(name -> name.startsWith("ops"));
    }

    private static Stream<String> roles() {
        return cluster.client().rbac().clusterRoles().list().getItems().stream()
                .map(role -> role.getMetadata().getName());
    }

    @ParameterizedTest
    @ValueSource(strings = {"objects-removed", "addon-removed", "delete-true", "uninstalled"})
    void userDataIsKeptUntilTheManifestAllowsItsDeletion(String path) {
        String[] data = {definition(path), namespace(path), claim(path)};
        var plain = configMap(path, "plain");
        String[] all = {data[0], data[1], data[2], plain};
        var before = path.equals("uninstalled") ? NOTHING.release("holder", "", all) : NOTHING.addon("shop", all);
        var after = switch (path) {
            case "objects-removed" -> NOTHING.addon("shop", configMap("default", path));
            case "delete-true" -> before.settings("addons: [{name: shop, delete: true}]");
            default -> NOTHING;
        };
        cluster.apply(before);
        createPumps(path, "a", "b");
        cluster.create(configMap(path, "of-a-user"));
        var uids = cluster.uids(data);
        var definition = "CustomResourceDefinition pumps." + path + ".test";

        var plan = cluster.plan(after);
        var result = cluster.apply(plan);

        assertThat(cluster.uids(data)).isEqualTo(uids);
        assertThat(cluster.uids(pump(path, "a"), pump(path, "b"))).doesNotContain(DELETED);
        assertThat(cluster.find(plain)).isEmpty();
        var kept = List.of(
                definition + " with 2 Pump objects",
                "Namespace " + path + " with 2 other objects (1 ConfigMap, 1 PersistentVolumeClaim)",
                "PersistentVolumeClaim " + path + "/data with a volume of 1Gi");
        assertThat(plan.reasons())
                .contains(kept.stream().map(each -> each + " is kept").toList());
        assertThat(result).contains("; kept ").contains(kept);
        assertThat(plan.warnings())
                .hasSize(3)
                .contains(definition + " is no longer in the manifest, but is kept because it has 2 Pump objects → to"
                        + " delete it with its data, add CustomResourceDefinition/pumps." + path
                        + ".test to addons.deleteData");

        var allowed = cluster.plan(
                after.settings("deleteData: [CustomResourceDefinition/pumps." + path + ".test], " + after.settings()));
        assertThat(allowed.warnings())
                .containsExactly(definition + " with 2 Pump objects will be deleted, as addons.deleteData allows");
        cluster.apply(allowed);
        assertThat(cluster.uids(data)).containsExactly(DELETED, uids.get(1), uids.get(2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"owner-removed", "owner-uninstalled", "owner-upgraded"})
    void whateverOwnsAClaimIsKeptUntilTheManifestAllowsItsDeletion(String path) {
        cluster.create(namespace(path));
        cluster.create(definition(path));
        createPumps(path, "served");
        String[] owners = {
            object(path + ".test/v1", "Pump", path, "database", ""),
            configMap(path, "direct"),
            statefulSet(path, "deleting", "Delete")
        };
        String[] others = {statefulSet(path, "retaining", "Retain"), configMap(path, "plain")};
        var all = Stream.concat(Stream.of(owners), Stream.of(others)).toArray(String[]::new);
        cluster.apply(path.equals("owner-removed") ? NOTHING.addon("shop", all) : NOTHING.release(path, "", all));
        var between = cluster.create(object("v1", "ConfigMap", path, "between", ownedBy(owners[0])));
        createClaim(
                path,
                "of-database",
                ownedBy(configMap(path, between.getMetadata().getName())));
        createClaim(path, "of-direct", ownedBy(owners[1]));
        createClaim(path, "data-deleting-0", "");
        createClaim(path, "data-retaining-0", "");
        var uids = cluster.uids(owners);
        var after = path.equals("owner-upgraded") ? NOTHING.release(path, "", configMap(path, "new")) : NOTHING;

        var result = cluster.apply(after);

        assertThat(cluster.uids(owners)).isEqualTo(uids);
        assertThat(cluster.uids(others)).containsOnly(DELETED);
        assertThat(result)
                .contains(
                        "Pump " + path + "/database with 1 PersistentVolumeClaim (of-database)",
                        "StatefulSet " + path + "/deleting with 1 PersistentVolumeClaim (data-deleting-0)");

        var allowed = cluster.plan(after.settings("deleteData: [Pump/" + path + "/database]"));
        assertThat(allowed.warnings()).singleElement().asString().contains("(of-database) will be deleted");
        cluster.apply(allowed);
        assertThat(cluster.uids(owners)).containsExactly(DELETED, uids.get(1), uids.get(2));
    }

    private static String statefulSet(String namespace, String name, String whenDeleted) {
        return object("apps/v1", "StatefulSet", namespace, name, """
                spec:
                  serviceName: db
                  selector: {matchLabels: {app: db}}
                  persistentVolumeClaimRetentionPolicy: {whenDeleted: %s}
                  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1"}]}}
                  volumeClaimTemplates:
                    - {metadata: {name: data}, spec: %s}
                """.formatted(whenDeleted, CLAIM_SPEC));
    }

    private static String ownedBy(String yaml) {
        var owner = cluster.find(yaml).orElseThrow();
        return "  ownerReferences: [{apiVersion: %s, kind: %s, name: %s, uid: %s}]"
                .formatted(
                        owner.getApiVersion(),
                        owner.getKind(),
                        owner.getMetadata().getName(),
                        owner.getMetadata().getUid());
    }

    private static void createClaim(String namespace, String name, String owner) {
        cluster.create(object("v1", "PersistentVolumeClaim", namespace, name, owner + "\nspec: " + CLAIM_SPEC));
    }

    private static void createPumps(String group, String... names) {
        for (var name : names) {
            Awaitility.await("the CRD to be served")
                    .ignoreExceptions()
                    .until(() -> cluster.create(pump(group, name)) != null);
        }
    }

    @Test
    void deleteDataAppliesInTheRunThatRemovesTheObjectsAndToNoWantedOne() {
        var allowed = "deleteData: [Namespace/at-once]";
        cluster.apply(NOTHING.addon("shop", namespace("at-once"), claim("at-once")));
        cluster.create(configMap("at-once", "of-a-user"));
        assertThat(cluster.plan(NOTHING.addon("shop", namespace("at-once"), claim("at-once"))
                                .settings(allowed))
                        .steps())
                .isEmpty();

        var plan = cluster.plan(NOTHING.settings(allowed));
        cluster.apply(plan);

        assertThat(plan.reasons())
                .contains("Namespace at-once with 1 other object (1 ConfigMap) should not be there")
                .contains("PersistentVolumeClaim at-once/data with a volume of 1Gi should not be there");
        assertThat(cluster.uids(namespace("at-once"), claim("at-once"))).containsOnly(DELETED);
    }

    @Test
    void aNamespaceAndADefinitionWithOnlyPrunedAndGeneratedObjectsAreDeleted() {
        var web = deployment("empty", "web", "web:1");
        var service = object("v1", "Service", "empty", "web", "spec: {ports: [{port: 80}]}");
        cluster.apply(NOTHING.addon("a", namespace("empty"), definition("empty"))
                .addon("b", web, service, pump("empty", "own")));
        cluster.create(configMap("empty", "kube-root-ca.crt"));
        cluster.create(object("v1", "ServiceAccount", "empty", "default", ""));
        cluster.create(object("v1", "Endpoints", "empty", "web", ""));
        cluster.create(object(
                "v1",
                "ConfigMap",
                "empty",
                "generated",
                "  ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: "
                        + cluster.uids(web).get(0) + "}]"));

        var plan = cluster.plan(NOTHING);

        assertThat(plan.warnings()).isEmpty();
        assertThat(cluster.apply(plan)).endsWith("5 objects removed");
        assertThat(cluster.uids(namespace("empty"), definition("empty"))).containsOnly(DELETED);
    }

    @Test
    void dataThatAppearsAfterThePlanIsKept() {
        cluster.apply(NOTHING.addon("shop", definition("late")));
        var plan = cluster.plan(NOTHING);
        createPumps("late", "a");

        assertThat(cluster.apply(plan)).contains("kept CustomResourceDefinition pumps.late.test with 1 Pump object");
        assertThat(cluster.find(pump("late", "a"))).isPresent();
    }

    @Test
    void aDefinitionThatASubchartMayUseIsKeptUntilTheManifestNamesIt() {
        cluster.apply(NOTHING.addon("shop", definition("sub")));
        var wanted = NOTHING.release(
                "parent",
                "",
                Map.of(
                        "Chart.yaml",
                                "{apiVersion: v2, name: demo, version: 1.0.0, dependencies: [{name: sub, version: 1.0.0}]}",
                        "charts/sub/Chart.yaml", "{apiVersion: v2, name: sub, version: 1.0.0}",
                        "charts/sub/crds/pumps.yaml", definition("sub")));

        assertThat(cluster.apply(wanted))
                .contains("kept CustomResourceDefinition pumps.sub.test, which a subchart may use");
        assertThat(cluster.find(definition("sub"))).isPresent();

        cluster.apply(wanted.settings("deleteData: [CustomResourceDefinition/pumps.sub.test]"));
        assertThat(cluster.find(definition("sub"))).isEmpty();
    }

    @Test
    void whatCannotBeCheckedIsKept() {
        String[] objects = {namespace("unknown"), definition("unknown").replace("served: true", "served: false")};
        cluster.apply(NOTHING.addon("shop", objects));
        var unavailable = cluster.create(object(
                "apiregistration.k8s.io/v1",
                "APIService",
                "",
                "v1.gone.test",
                "spec: {group: gone.test, version: v1, groupPriorityMinimum: 100, versionPriority: 100,"
                        + " insecureSkipTLSVerify: true, service: {namespace: default, name: gone}}"));
        try {
            Awaitility.await().until(() -> cluster.client().raw("/apis").contains("gone.test"));

            assertThat(cluster.apply(NOTHING))
                    .contains("pumps.unknown.test with contents that could not be checked (no version is served)")
                    .contains(
                            "Namespace unknown with contents that could not be checked (GET /apis/gone.test/v1 returned 503)");
            assertThat(cluster.uids(objects)).doesNotContain(DELETED);
        } finally {
            cluster.client().resource(unavailable).delete();
            Awaitility.await().until(() -> !cluster.client().raw("/apis").contains("gone.test"));
        }
    }

    @Test
    void aKeptObjectReturnsToItsAddonAndIsThenSafeFromDeleteData() {
        var wanted = NOTHING.addon("shop", namespace("back"), claim("back"));
        cluster.apply(wanted);
        var uids = cluster.uids(claim("back"));
        cluster.apply(NOTHING);

        cluster.apply(wanted.settings("deleteData: [PersistentVolumeClaim/back/data]"));

        assertThat(cluster.uids(claim("back"))).isEqualTo(uids);
        assertThat(cluster.tree(claim("back")).at("/metadata/labels").has("kubeone.io/kept"))
                .isFalse();
    }

    @Test
    void anUpgradeKeepsDataThatTheChartNoLongerContains() {
        var plain = configMap("upgraded", "plain");
        cluster.apply(NOTHING.release(
                "upgraded",
                "",
                claim("upgraded"),
                definition("upgraded"),
                definition("unused"),
                definition("allowed"),
                plain));
        createPumps("upgraded", "a");
        createPumps("allowed", "a");

        var plan = cluster.plan(NOTHING.release("upgraded", "", configMap("upgraded", "new"))
                .settings("deleteData: [CustomResourceDefinition/pumps.allowed.test]"));
        var result = cluster.apply(plan);

        assertThat(cluster.uids(claim("upgraded"), pump("upgraded", "a"))).doesNotContain(DELETED);
        assertThat(cluster.uids(plain, definition("unused"), definition("allowed")))
                .containsOnly(DELETED);
        assertThat(plan.reasons())
                .contains("pumps.allowed.test with 1 Pump object is deleted if the chart no longer contains it");
        assertThat(result)
                .contains("kept PersistentVolumeClaim upgraded/data", "pumps.upgraded.test with 1 Pump object");
    }

    @Test
    void anUninstallRespectsTheChartsOwnKeepPolicy() {
        var precious =
                object("v1", "ConfigMap", "policy", "precious", "  annotations: {helm.sh/resource-policy: keep}");
        var duplicateKey = configMap("policy", "plain") + "data: {a: c}";
        cluster.apply(NOTHING.release("policy", "", precious, duplicateKey));

        cluster.apply(NOTHING);

        assertThat(cluster.find(precious)).isPresent();
        assertThat(cluster.find(configMap("policy", "plain"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"addon-goes", "addon-stays"})
    void objectsThatMoveFromAnAddonToAReleaseKeepTheirUids(String name) {
        cluster.create(namespace(name));
        var old = deployment(name, "old", "web:1");
        var dropped = configMap(name, "dropped");
        var stays = configMap(name, "stays");
        String[] moved = {old, claim(name), definition(name), pump(name, "own")};
        cluster.apply(NOTHING.addon("shop", moved[0], moved[1], moved[2], moved[3], dropped, stays));
        var uids = cluster.uids(moved);
        var chart = Map.of(
                "crds/pumps.yaml", definition(name),
                "templates/all.yaml",
                        String.join(
                                "---\n",
                                deployment(name, "new", "web:2"),
                                claim(name),
                                pump(name, "own").replace("speed: 1", "speed: 2")));

        var plan = cluster.plan(
                (name.equals("addon-stays") ? NOTHING.addon("shop", stays) : NOTHING).release(name, "", chart));
        cluster.apply(plan);

        assertThat(cluster.uids(moved)).isEqualTo(uids);
        assertThat(cluster.tree(old).findValuesAsText("image")).containsExactly("web:2");
        assertThat(cluster.tree(moved[3]).at("/spec/speed").asInt()).isEqualTo(2);
        assertThat(cluster.find(dropped)).isEmpty();
        assertThat(cluster.find(stays).isPresent()).isEqualTo(name.equals("addon-stays"));
        assertThat(plan.reasons())
                .contains("Deployment " + name + "/web is deleted unless a Helm release takes it over");

        cluster.apply(NOTHING);
        assertThat(cluster.find(old)).as("it belongs to the release").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"release-goes", "release-stays", "dependent-addon"})
    void anObjectThatMovesFromAReleaseToAnAddonKeepsItsUid(String name) {
        var old = deployment(name, "old", "web:1");
        var stays = configMap(name, "stays");
        cluster.apply(NOTHING.release(name, "", old, stays));
        var uids = cluster.uids(old);
        var rest = name.equals("release-goes") ? NOTHING : NOTHING.release(name, "", stays);
        var wanted = rest.addon("shop", deployment(name, "new", "web:2"));

        cluster.apply(
                name.equals("dependent-addon")
                        ? wanted.settings("addons: [{name: shop, dependsOn: [" + name + "]}]")
                        : wanted);

        assertThat(cluster.uids(old)).isEqualTo(uids);
        assertThat(cluster.tree(old).findValuesAsText("image")).containsExactly("web:2");
        assertThat(cluster.find(old).orElseThrow().getMetadata().getAnnotations())
                .isEmpty();

        cluster.apply(rest);
        assertThat(cluster.find(old)).as("it belongs to the addon").isEmpty();
    }

    @Test
    void anAddonThatWasRenderedFromTheChartKeepsHelmsLabel() {
        var rendered = object("v1", "ConfigMap", "rendered", "a", "  labels: {app.kubernetes.io/managed-by: Helm}");
        cluster.apply(NOTHING.release("rendered", "", rendered));
        var uids = cluster.uids(rendered);

        cluster.apply(NOTHING.addon("shop", rendered));

        assertThat(cluster.uids(rendered)).isEqualTo(uids);
    }

    @Test
    void aChartThatDoesNotRenderLeavesTheAddonsObjectsAsTheyWere() {
        var moved = configMap("default", "not-moved");
        cluster.apply(NOTHING.addon("shop", moved));
        var labels = cluster.find(moved).orElseThrow().getMetadata().getLabels();

        assertThatThrownBy(() -> cluster.apply(NOTHING.release("invalid", "", moved, "{{ if }}")))
                .hasMessageContaining("parse error");

        var metadata = cluster.find(moved).orElseThrow().getMetadata();
        assertThat(metadata.getLabels()).isEqualTo(labels);
        assertThat(metadata.getAnnotations()).isEmpty();
    }

    @Test
    void anObjectThatMovesBetweenAddonsKeepsItsUid() {
        var moved = configMap("default", "between");
        cluster.apply(NOTHING.addon("a", moved, configMap("default", "a")));
        var uids = cluster.uids(moved);

        cluster.apply(NOTHING.addon("a", configMap("default", "a")).addon("b", moved));

        assertThat(cluster.uids(moved)).isEqualTo(uids);
    }

    @Test
    void aReleaseDoesNotTakeAnObjectThatAnAddonStillContains() {
        var both = configMap("default", "both");
        cluster.apply(NOTHING.addon("shop", both));

        assertThatThrownBy(() -> cluster.apply(NOTHING.addon("shop", both).release("rival", "", both)))
                .hasMessageContaining("\"both\" in namespace \"default\" exists and cannot be imported");
    }

    @Test
    void anAddonCanUseTheDefinitionsOfARelease() {
        Wanted wanted = NOTHING.release("operator", "", definition("operator"))
                .addon("pumps", pump("operator", "own"))
                .addon("early", configMap("default", "early"))
                .settings("addons: [{name: pumps, dependsOn: [operator]}]");

        var plan = cluster.plan(wanted);
        cluster.apply(plan);

        assertThat(plan.steps())
                .extracting(PlannedStep::title)
                .containsExactly(
                        "apply the addons directory",
                        "install Helm release operator",
                        "apply addons that depend on Helm releases");
        assertThat(cluster.find(pump("operator", "own"))).isPresent();

        var removal = cluster.plan(NOTHING);
        cluster.apply(removal);
        assertThat(removal.warnings()).isEmpty();
        assertThat(cluster.find(definition("operator"))).isEmpty();
    }
}
