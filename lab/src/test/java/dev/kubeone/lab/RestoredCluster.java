package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.Program.Ended;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Writes data before and after a backup, and checks what a restore or a recovery has left of it. */
public final class RestoredCluster {

    public static final String ENCRYPTION = "features:\n  encryptionProviders: {enable: true}\n";
    public static final String SECRET = "mark3r-of-a-restored-secret";

    private final LabCluster cluster;
    private final LabHosts hosts;
    private final Path manifest;

    private final String controlPlane;
    private final String worker;

    public RestoredCluster(LabCluster cluster, Path manifest) {
        this(cluster, manifest, cluster.hosts().controlPlane(1), cluster.hosts().worker(1));
    }

    public RestoredCluster(LabCluster cluster, Path manifest, String controlPlane, String worker) {
        this.controlPlane = controlPlane;
        this.worker = worker;
        this.cluster = cluster;
        this.hosts = cluster.hosts();
        this.manifest = manifest;
    }

    /** Runs the client with the manifest. */
    public Ended client(String... arguments) {
        return cluster.client(Stream.concat(Stream.of(arguments), Stream.of("-m", manifest.toString()))
                .toArray(String[]::new));
    }

    public String kubectl(String arguments) {
        return kubectl(controlPlane, arguments);
    }

    public String kubectl(String host, String arguments) {
        return hosts.onHost(host, "kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout 20s " + arguments)
                .strip();
    }

    public void writeData() {
        kubectl("create secret generic before --from-literal=word=" + SECRET);
    }

    public void assertData(String host) {
        assertThat(kubectl(host, "get secret before -o 'jsonpath={.data.word}' | base64 -d"))
                .isEqualTo(SECRET);
    }

    /** Deletes the data, and creates a ConfigMap and a running pod that the backup does not have. */
    public void diverge() {
        kubectl("delete secret before");
        kubectl("create configmap after");
        kubectl(
                "run ghost --image=docker.io/library/busybox:1.35 --grace-period=1 --overrides='{\"spec\": {\"nodeName\": \""
                        + worker + "\"}}' -- sleep 86399");
        Awaitility.await("the pod to run").atMost(Duration.ofMinutes(2)).until(this::ghostRuns);
    }

    private boolean ghostRuns() {
        return hosts.tryOnHost(worker, "pgrep -fx 'sleep 86399'").code() == 0;
    }

    /** Asserts that {@link #diverge} was undone, in the API and on the worker. */
    void assertUndone() {
        assertData(controlPlane);
        assertThat(kubectl("get configmap/after pod/ghost --ignore-not-found")).isEmpty();
        Awaitility.await("the ghost pod to be stopped")
                .atMost(Duration.ofSeconds(90))
                .until(() -> !ghostRuns());
    }

    public void assertRestored() {
        assertUndone();
        assertNothingToDo();
    }

    void assertNothingToDo() {
        assertThat(client("apply", "-y").mustSucceed().output()).containsIgnoringCase("nothing to do");
    }

    /** Calls etcd's JSON API on a host. */
    public Ended etcd(String host, String path, String body) {
        return hosts.tryOnHost(
                host,
                "cd /etc/kubernetes/pki/etcd && curl -fsS --max-time 2 --cacert ca.crt --cert peer.crt --key peer.key -d '"
                        + body + "' https://127.0.0.1:2379" + path);
    }

    /**
     * Runs a command to its end, and kills the worker as soon as a step with a matching name has started. Steps of the same
     * kind share one kill.
     *
     * @return the names of the steps at which the worker was killed
     */
    public List<String> killingAt(Predicate<String> steps, String... arguments) {
        var killed = new LinkedHashSet<String>();
        new StepStarts(cluster)
                .killingAt(
                        steps.and(killed::add),
                        Stream.concat(Stream.of(arguments), Stream.of("-y", "-m", manifest.toString()))
                                .toList())
                .mustSucceed();
        return List.copyOf(killed);
    }
}
