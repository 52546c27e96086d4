package dev.kubeone.simulation;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.steps.runtime.ContainerdVersion;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Supplier;

/** Simulates the short commands that run on a host outside jobs. */
record SimulatedCommand(SimulatedWorld world, SimulatedHost host, Command command) {
    /** @throws IllegalArgumentException if the command has no simulation */
    CommandResult result() {
        return switch (command.name()) {
            case "observe" -> observe();
            // Simulated hosts have no firewalls between them.
            case "serves-on" -> success("yes");
            case "hello", "listen", "connect", "running-encryption" -> success("");
            case "marks" -> success(host.marks().command(command.environment()));
            case "patch-releases" -> success(host.faults().facts().getOrDefault("patchReleases", ""));
            case "RemoveLedger" -> removeLedger();
            case "read-kubeconfig" -> success(host.model().controlPlane() ? kubeconfig(host.model()) : "");
            case "pki/read-ca.sh" ->
                host.model().membership().isPresent()
                        ? success(SimulatedCa.pem())
                        : failed("cat: /etc/kubernetes/pki/ca.crt: No such file or directory");
            case "pki/read-pki.sh" ->
                host.model().controlPlane()
                        ? success(sharedCertificates())
                        : failed("tar: /etc/kubernetes/pki: Cannot open: No such file or directory");
            case "read-keys" ->
                success(
                        host.model().controlPlane()
                                ? SimulatedKeys.output(command.environment().getOrDefault("FILES", ""))
                                : "");
            case "list-updates" -> updates();
            case "read-bundle-stock" ->
                success(host.model().stock().report(host.model().active().containsKey("containerd")));
            case "receive-blobs" -> success("");
            case "host-logs" -> success("missing kubelet.log a simulated host has no journal\n");
            case "host-health" -> health();
            case "etcd-state", "control-plane-state" -> etcdState();
            case "etcd-activity" -> success(host.model().controlPlane() ? "serving" : "");
            case "etcd-request" -> success("{}");
            case "component-health" -> success("kube-apiserver ok\nkube-controller-manager ok\nkube-scheduler ok\n");
            case "policy-probe" -> success(policyBlocks() ? "silent" : "responds");
            case "etcd-snapshot" -> onMember(() -> SimulatedSnapshot.taken(revision()));
            case "read-snapshot" -> success(SimulatedSnapshot.content(revision()));
            case "member-revision" -> onMember(() -> revision() + "\n");
            case "read-backup-files" ->
                success(SimulatedBackup.files(
                        command.environment(),
                        SimulatedCa.fileDigest(),
                        host.model().controlPlaneVersion()));
            case "prepare-scratch", "receive-in-scratch", "remove-scratch", "receive-snapshot", "receive-files" ->
                success("");
            case "verify-in-scratch" -> success(SimulatedBackup.verified(command.environment()));
            case "remove-snapshot", "list-host-snapshots", "rotation/read-rotation.sh" -> success("");
            case "rotation/read-signer.sh" ->
                success("published=0\nnow=" + world.clock().nowMs() / 1000 + "\ntokenKey=simulated\n");
            case "list-certificates" ->
                success(
                        host.model().membership().isPresent()
                                ? "certificate=" + SimulatedCa.pem().replaceAll("-----[^-]+-----|\\s", "")
                                        + " /etc/kubernetes/pki/ca.crt\n"
                                : "");
            default ->
                throw FailureKind.USAGE.error(
                        "run " + command.name(),
                        "",
                        "this operation is not simulated",
                        "try it on real hosts, such as those of ./quickstart --real");
        };
    }

    private CommandResult onMember(Supplier<String> output) {
        return host.model().controlPlane()
                ? success(output.get())
                : failed("curl: (7) Failed to connect to 127.0.0.1 port 2379");
    }

    /** Removing the last host also removes the API state, as it would with etcd. */
    private CommandResult removeLedger() {
        var scopes = host.jobs().stream().map(LedgerEntry::scope).distinct().toList();
        host.forgetJobs();
        scopes.stream()
                .filter(scope -> world.cluster(scope).members().isEmpty())
                .forEach(scope -> {
                    SimulatedApiState.change(world.directory(), scope, record -> SimulatedApiState.EMPTY);
                    DrainRecord.change(world.directory(), scope, record -> DrainRecord.EMPTY);
                });
        return success("");
    }

    /** Every simulated host has one update, whose version the fact "update" overrides. The newest containerd of each release line has the patch version 1. */
    private CommandResult updates() {
        var installed = host.jobs().stream()
                .anyMatch(job -> job.name().equals("InstallUpdates")
                        && job.succeeded(world.clock().nowMs()));
        var version = host.faults().facts().getOrDefault("update", "3.0.18-1");
        return success((installed ? "" : "update openssl 3.0.17-1 " + version + "\n") + containerdUpdates());
    }

    private String containerdUpdates() {
        var installed = host.model().containerd();
        var lines = "";
        if (installed.endsWith(".0")) {
            var newest = installed.replaceFirst("0$", "1");
            lines = newest.equals(command.environment().get("CONTAINERD_LINE") + ".1")
                    ? "update containerd.io " + installed + " " + newest + "\n"
                    : "omitted " + newest + "\n";
        }
        var supported = ContainerdVersion.ofNewClusters();
        return ContainerdVersion.hasNewerLine(supported, installed) ? lines + "omitted " + supported + ".1\n" : lines;
    }

    private CommandResult health() {
        settle();
        var controlPlane = Boolean.parseBoolean(command.environment().get("CONTROL_PLANE"));
        return success(SimulatedHealth.output(world, host.model(), controlPlane));
    }

    private CommandResult etcdState() {
        settle();
        return success(SimulatedEtcd.state(world, host.model()));
    }

    private void settle() {
        host.locked(() -> {
            host.settle();
            return host;
        });
    }

    private CommandResult observe() {
        settle();
        return success(
                new Observation(host, command.environment(), world.clock().nowMs()).text());
    }

    /** A well-formed kubeconfig without valid credentials. */
    static String kubeconfig(HostModel model) {
        var membership = model.membership().orElseThrow();
        var ca = SimulatedCa.base64();
        return """
                # Of a simulated cluster: nothing answers there.
                apiVersion: v1
                kind: Config
                clusters:
                - name: %1$s
                  cluster:
                    certificate-authority-data: %2$s
                    server: https://%3$s
                contexts:
                - name: kubernetes-admin@%1$s
                  context:
                    cluster: %1$s
                    user: kubernetes-admin
                current-context: kubernetes-admin@%1$s
                users:
                - name: kubernetes-admin
                  user:
                    token: simulated
                """.formatted(membership.cluster(), ca, membership.config().endpoint());
    }

    private static String sharedCertificates() {
        return Base64.getEncoder().encodeToString("simulated shared certificates".getBytes(StandardCharsets.US_ASCII));
    }

    private boolean policyBlocks() {
        return SimulatedPolicyProbe.blocked(
                world,
                host.model().membership().orElseThrow().cluster(),
                command.environment().getOrDefault("POD_UID", ""));
    }

    /** Derived from the number of objects, so that it is stable while the cluster is unchanged. */
    private long revision() {
        var cluster = world.cluster(host.model().membership().orElseThrow().cluster());
        return 1000L + cluster.record().objects().size();
    }

    private static CommandResult success(String output) {
        return new CommandResult(0, output, "");
    }

    private static CommandResult failed(String error) {
        return new CommandResult(1, "", error + "\n");
    }
}
