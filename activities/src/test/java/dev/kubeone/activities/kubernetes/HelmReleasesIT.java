package dev.kubeone.activities.kubernetes;

import static dev.kubeone.activities.kubernetes.AddonCluster.Wanted.NOTHING;
import static dev.kubeone.activities.kubernetes.ExampleObjects.configMap;
import static dev.kubeone.activities.kubernetes.ExampleObjects.deployment;
import static dev.kubeone.activities.kubernetes.ExampleObjects.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.kubeone.activities.kubernetes.AddonCluster.Planned;
import dev.kubeone.activities.kubernetes.AddonCluster.Wanted;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.testing.NeedsLab;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests interrupted and failing releases with a real API server and the Helm library. The test simulates controllers
 * and kubelets.
 */
@NeedsLab
class HelmReleasesIT {
    private static final String WAIT = "wait: true, timeout: 2m";
    private static final String COMPLETE = "{startTime: '2026-01-01T00:00:00Z', completionTime: '2026-01-01T00:00:01Z',"
            + " conditions: [{type: SuccessCriteriaMet, status: 'True'}, {type: Complete, status: 'True'}]}";

    @TempDir
    private static Path folder;

    private static AddonCluster cluster;

    private final List<Attempt> attempts = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        cluster = new AddonCluster(folder);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void forget() {
        attempts.forEach(Attempt::interrupt);
        cluster.forget();
    }

    /** One attempt of a plan's steps, in the background. */
    private final class Attempt {
        private final List<String> lines = new CopyOnWriteArrayList<>();
        private final FutureTask<String> task;
        private final Thread thread;

        Attempt(Planned plan, String run) {
            task = new FutureTask<>(() ->
                    cluster.run(plan, run, line -> Optional.ofNullable(line).ifPresent(lines::add)));
            thread = new Thread(task);
            thread.setDaemon(true);
            thread.start();
            attempts.add(this);
        }

        Attempt(Wanted wanted) {
            this(cluster.plan(wanted), "run-1");
        }

        /** Interrupts the attempt, as a worker does on shutdown. */
        void interrupt() {
            thread.interrupt();
            soon().until(task::isDone);
        }

        void awaitLine(String text) {
            soon().untilAsserted(() -> assertThat(lines).anyMatch(line -> line.contains(text)));
        }

        String result() throws ExecutionException, InterruptedException {
            soon().until(task::isDone);
            return task.get();
        }

        Failure failure() {
            return ((OperatorException) catchThrowableOfType(ExecutionException.class, this::result)
                            .getCause())
                    .failure();
        }
    }

    private static ConditionFactory soon() {
        return Awaitility.await().atMost(Duration.ofSeconds(30));
    }

    private static List<Secret> revisions(String name) {
        return cluster.client()
                .secrets()
                .inNamespace(name)
                .withLabel("owner", "helm")
                .list()
                .getItems();
    }

    private static List<String> history(String name) {
        return revisions(name).stream()
                .map(secret -> secret.getMetadata().getLabels().get("status"))
                .toList();
    }

    private static Secret newest(String name) {
        var all = revisions(name);
        return all.get(all.size() - 1);
    }

    private static String hook(String namespace, String event, String deletePolicy) {
        return object("batch/v1", "Job", namespace, "migrate", """
                  annotations: {helm.sh/hook: %s, helm.sh/hook-delete-policy: %s}
                spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: migrate}]}}}
                """.formatted(event, deletePolicy));
    }

    /** Waits until the object exists with a different UID, and returns the new UID. */
    private static String awaitNew(String object, String uid) {
        return soon().until(() -> cluster.uids(object).get(0), now -> !now.equals(uid) && !now.equals("deleted"));
    }

    private static String pod(String namespace, String name, String labels, String image, String status) {
        var pod = object(
                "v1",
                "Pod",
                namespace,
                name,
                "  labels: {" + labels + "}\nspec: {containers: [{name: main, image: '" + image + "'}]}");
        cluster.create(pod);
        cluster.status(pod, status);
        return pod;
    }

    private static String container(String state) {
        return "{containerStatuses: [{name: main, image: x, imageID: '', ready: false, restartCount: 0, " + state
                + "}]}";
    }

    private static String pullFailure(String cause) {
        return container(
                "state: {waiting: {reason: ImagePullBackOff, message: 'Back-off pulling image: " + cause + "'}}");
    }

    @Test
    void anInterruptedInstallIsRepeatedWithItsHooksAndKeepsItsObjects() throws Exception {
        var hook = hook("install", "post-install", "hook-succeeded");
        var plan = cluster.plan(NOTHING.release("install", WAIT, hook, configMap("install", "a")));
        var first = new Attempt(plan, "run-1");
        var job = awaitNew(hook, "");
        soon().untilAsserted(() -> assertThat(newest("install").getMetadata().getAnnotations())
                .containsEntry("kubeone.io/run", "run-1")
                .containsEntry("kubeone.io/step", "cluster/ApplyHelmRelease/install-install"));
        first.interrupt();
        assertThat(history("install")).containsExactly("pending-install");
        var uids = cluster.uids(configMap("install", "a"));

        var second = new Attempt(plan, "run-1");
        awaitNew(hook, job);
        cluster.status(hook, COMPLETE);

        assertThat(second.result()).isEqualTo("release install is deployed");
        assertThat(cluster.uids(configMap("install", "a"))).isEqualTo(uids);
        cluster.run(plan, "run-1", line -> {});
        assertThat(history("install")).as("after one more attempt").containsExactly("deployed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"marked", "unmarked", "rollback"})
    void aLaterRunTakesOverOurUnfinishedRevisionAndPrunesItsObjects(String name) {
        var web = deployment(name, "main", "web:1");
        cluster.apply(NOTHING.release(name, "", configMap(name, "a")));
        var first = new Attempt(NOTHING.release(name, WAIT, web));
        first.awaitLine("has no pods");
        first.interrupt();
        cluster.client()
                .resource(newest(name))
                .edit(secret -> new SecretBuilder(secret)
                        .editMetadata()
                        .withAnnotations(
                                name.equals("unmarked")
                                        ? Map.of()
                                        : secret.getMetadata().getAnnotations())
                        .addToLabels("status", name.equals("rollback") ? "pending-rollback" : "pending-upgrade")
                        .endMetadata()
                        .build());

        cluster.run(cluster.plan(NOTHING.release(name, "", configMap(name, "b"))), "run-2", line -> {});

        assertThat(history(name)).containsExactly("superseded", "failed", "deployed");
        assertThat(cluster.find(web)).as("only the interrupted revision had it").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"finished", "wanted-again"})
    void anInterruptedUninstallIsContinuedOrUndone(String name) throws Exception {
        var hook = hook(name, "pre-delete", "hook-succeeded");
        var wanted = NOTHING.release(name, "", hook, configMap(name, "a"));
        cluster.apply(wanted);
        var uids = cluster.uids(configMap(name, "a"));
        var first = new Attempt(NOTHING);
        var job = awaitNew(hook, "");
        first.interrupt();
        assertThat(history(name)).containsExactly("uninstalling");

        if (name.equals("finished")) {
            var second = new Attempt(NOTHING);
            awaitNew(hook, job);
            cluster.status(hook, COMPLETE);
            assertThat(second.result()).isEqualTo("1 release uninstalled");
            assertThat(history(name)).isEmpty();
            assertThat(cluster.find(configMap(name, "a"))).isEmpty();
        } else {
            cluster.apply(wanted);
            assertThat(cluster.uids(configMap(name, "a"))).isEqualTo(uids);
        }
    }

    @Test
    void aRevisionOfAnotherHelmClientIsAwaitedAndNamed() throws Exception {
        cluster.apply(NOTHING.release("held", "", configMap("held", "a")));
        // The helm binary stores a revision with the previous revision's labels and with "helm" as field manager.
        var pending = new SecretBuilder(newest("held"))
                .withNewMetadata()
                .withNamespace("held")
                .withName("sh.helm.release.v1.held.v2")
                .addToLabels(newest("held").getMetadata().getLabels())
                .addToLabels(Map.of("version", "2", "status", "pending-upgrade"))
                .endMetadata()
                .build();
        cluster.client().resource(pending).fieldManager("helm").serverSideApply();

        var failure = new Attempt(NOTHING.release("held", "timeout: 1s", configMap("held", "b"))).failure();
        assertThat(failure.why()).startsWith("revision 2 is pending-upgrade, written by \"helm\" at ");
        assertThat(failure.next()).contains("helm rollback -n held held");
        assertThat(failure.kind().retryable()).isFalse();

        var waiting = new Attempt(NOTHING.release("held", "", configMap("held", "b")));
        waiting.awaitLine("waiting for another operation on Helm release held/held: revision 2 is pending-upgrade");
        assertThat(history("held")).containsExactly("deployed", "pending-upgrade");
        cluster.client().resource(pending).delete();
        assertThat(waiting.result()).isEqualTo("release held is deployed");
    }

    @Test
    void anImageThatDoesNotExistStopsTheReleaseWithoutARetry() {
        var web = deployment("typo", "main", "web:typo");
        var attempt = new Attempt(NOTHING.release("typo", WAIT, web));
        awaitNew(web, "");
        pod("typo", "web-1", "app: web", "web:typo", pullFailure("web:typo: not found"));

        var failure = attempt.failure();

        assertThat(failure.why())
                .isEqualTo("pod typo/web-1: ImagePullBackOff: Back-off pulling image: web:typo: not found");
        assertThat(failure.kind().retryable()).isFalse();
        assertThat(history("typo")).containsExactly("failed");

        cluster.apply(NOTHING);
        assertThat(cluster.find(web))
                .as("a release that was never deployed is uninstalled, too")
                .isEmpty();
    }

    @Test
    void aPodOfAnEarlierRevisionDoesNotStopTheCorrectedOne() {
        var web = deployment("fixed", "main", "web:1");
        var attempt = new Attempt(NOTHING.release("fixed", WAIT, web));
        awaitNew(web, "");
        var invalid = container("state: {waiting: {reason: InvalidImageName}}");
        pod("fixed", "old", "app: web", "WEB:0", invalid);

        attempt.awaitLine("pod fixed/old: InvalidImageName");

        pod("fixed", "new", "app: web", "web:1", invalid);
        assertThat(attempt.failure().why()).isEqualTo("pod fixed/new: InvalidImageName");
    }

    @Test
    void aPodThatMayRecoverIsReportedAtOnceAndAwaitedUntilTheTimeout() {
        var web = deployment("slow", "main", "web:1");
        var attempt = new Attempt(NOTHING.release("slow", "wait: true, timeout: 9s", web));
        awaitNew(web, "");
        var pod = pod(
                "slow",
                "web-1",
                "app: web",
                "web:1",
                "{conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: 3 Insufficient memory}]}");
        attempt.awaitLine("pod slow/web-1: Unschedulable: 3 Insufficient memory");
        cluster.status(pod, "{conditions: []}");
        cluster.status(
                pod,
                container(
                        "state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}"));

        var failure = attempt.failure();

        assertThat(failure.why())
                .contains(
                        "timed out; pod slow/web-1: CrashLoopBackOff: container main exited with code 137 (OOMKilled)");
        assertThat(failure.kind().retryable()).isFalse();
    }

    @Test
    void aFailedHookIsReportedWithItsLogButNotWithItsSecrets() throws Exception {
        try (var kubelet =
                new LogServer(folder, "connecting with s3cr3t-value\nrelation \"orders\" does not exist\n")) {
            var node = object("v1", "Node", "", "w-1", "");
            cluster.create(node);
            cluster.status(node, kubelet.nodeStatus());
            var hook = hook("hooked", "pre-install", "hook-failed");
            var attempt = new Attempt(NOTHING.release("hooked", "", hook, configMap("hooked", "a")));
            var job = awaitNew(hook, "");
            cluster.create(object("v1", "Secret", "hooked", "db", "stringData: {password: s3cr3t-value}"));
            var pod = object(
                    "v1",
                    "Pod",
                    "hooked",
                    "migrate-1",
                    "  labels: {batch.kubernetes.io/controller-uid: " + job + "}\n"
                            + "spec: {nodeName: w-1, containers: [{name: main, image: migrate, envFrom: [{secretRef: {name: db}}]}]}");
            cluster.create(pod);
            cluster.status(pod, container("state: {terminated: {exitCode: 3, reason: Error}}"));
            var reason =
                    "hook migrate: pod hooked/migrate-1: container main exited with code 3; log: connecting with [redacted]"
                            + " | relation \"orders\" does not exist";
            attempt.awaitLine(reason);
            cluster.status(
                    hook,
                    "{startTime: '2026-01-01T00:00:00Z', conditions: [{type: FailureTarget, status: 'True'},"
                            + " {type: Failed, status: 'True', reason: BackoffLimitExceeded}]}");

            var failure = attempt.failure();

            assertThat(failure.why()).contains("job migrate failed: BackoffLimitExceeded; " + reason);
            assertThat(failure.kind().retryable()).isFalse();
        }
    }

    @Test
    void aBrokenTemplateIsNotRetriedButATimeoutWithoutAReasonIs() {
        var broken = new Attempt(NOTHING.release("broken", "", "{{ fail \"set replicas\" }}")).failure();
        var slow = new Attempt(
                        NOTHING.release("broken", "wait: true, timeout: 1s", deployment("broken", "main", "web:1")))
                .failure();

        assertThat(broken.why()).contains("set replicas");
        assertThat(broken.kind().retryable()).isFalse();
        assertThat(slow.why()).endsWith("timed out; Deployment broken/web has no pods");
        assertThat(slow.kind().retryable()).isTrue();
    }

    @Test
    void releasesComeFromARepositoryAndKeepFiveRevisions() throws IOException {
        try (var charts = new ChartRepository("demo", "1.0.0", "1.1.0")) {
            Function<String, Wanted> demo = fields -> new Wanted(
                    Map.of(),
                    "",
                    Map.of(
                            "{chart: demo, namespace: shop, repoURL: '" + charts.url() + "', " + fields + "}",
                            Map.of()));
            Supplier<String> text = () ->
                    cluster.tree(configMap("shop", "demo")).at("/data/text").asText();

            cluster.apply(demo.apply("version: 1.0.0, values: [{inline: {text: one}}]"));
            assertThat(text.get()).isEqualTo("1.0.0 one");
            for (var n = 2; n < 7; n++) {
                cluster.apply(demo.apply("version: 1.1.0, values: [{inline: {text: n" + n + "}}]"));
            }
            assertThat(text.get()).isEqualTo("1.1.0 n6");
            assertThat(history("shop")).hasSize(5);

            var missing = new Attempt(demo.apply("version: 9.9.9")).failure();
            assertThat(missing.why()).contains("9.9.9");
            assertThat(missing.kind().retryable()).isFalse();
        }
    }

    @Test
    void thePlanNamesTheValuesThatAnAdoptedReleaseWouldLose() {
        var object = configMap("adopted", "a");
        cluster.apply(NOTHING.release(
                "adopted",
                "values: [{inline: {size: 2, ingress: {host: marker, class: a}, probe: {path: b}}}]",
                object));
        var wanted = NOTHING.release(
                "adopted", "values: [{inline: {size: 3}}, {inline: {ingress: {class: a}, probe: false}}]", object);
        assertThat(cluster.plan(wanted).warnings())
                .as("values that were removed from the manifest")
                .isEmpty();

        // KubeOne and the helm binary record no digest.
        cluster.client()
                .resource(newest("adopted"))
                .edit(secret -> new SecretBuilder(secret)
                        .editMetadata()
                        .removeFromLabels("kubeone.io/release-digest")
                        .endMetadata()
                        .build());

        assertThat(cluster.plan(wanted).warnings())
                .containsExactly(
                        "the upgrade of Helm release adopted/adopted removes values that the manifest lacks: ingress.host;"
                                + " to keep them, add them to its values from: helm get values -n adopted adopted");
        cluster.apply(wanted);
        assertThat(cluster.plan(wanted).warnings()).isEmpty();
    }
}
