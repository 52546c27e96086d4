package dev.kubeone.steps.join;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.apiserver.ControlPlaneFiles;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.kubeadm.PodPatches;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The logic shared by control plane and worker joins. The bootstrap token is created, and the shared control plane keys
 * are read, only when the job starts. They are kept in memory on the worker and the host, and the token is deleted
 * afterward.
 */
public final class Join {
    private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(20);
    private static final Duration READ = Duration.ofSeconds(20);

    private static final String PKI = "PKI_ARCHIVE";

    /** The secrets that a host needs to authenticate to the cluster. */
    public static final Set<String> TOKEN = Set.of(name(KubeadmConfig.TOKEN), name(KubeadmConfig.CA_DATA));

    /** The secrets passed to the script on a control plane. Workers do not receive the keys. */
    static final Set<String> SECRETS = Set.of(name(KubeadmConfig.TOKEN), name(KubeadmConfig.CA_DATA), PKI);

    private final StepContext context;
    private final boolean controlPlane;
    private @Nullable Secret token;

    /**
     * @param apiServer the host's local API server, which must respond after the join; "" on workers
     * @param staleNode a Node object to delete first, because kubeadm refuses to join while a Node of the same name is
     *     Ready
     */
    public record Inputs(
            ControlPlaneFiles.Inputs files,
            String kubeadmConfig,
            String discovery,
            String apiServer,
            Optional<String> staleNode,
            PodPatches.Inputs patches) {}

    public Join(StepContext context, boolean controlPlane) {
        this.context = context;
        this.controlPlane = controlPlane;
    }

    /** Plans a join, unless the host is a member already. */
    static Optional<PlannedStep> needed(HostStep<Inputs> step, ClusterView view, HostView host) {
        if (host.member()) {
            return Optional.empty();
        }
        var stale = host.nodeOfBefore();
        var reason = host.facts().cluster().any()
                ? "an earlier join did not finish"
                : stale.map(node -> "the host was reinstalled; its old Node " + node + " will be deleted")
                        .orElse("the host is not a node yet");
        var config = new KubeadmConfig(view);
        return Need.of(step, host, reason)
                .inputs(new Inputs(
                        host.controlPlane() ? ControlPlaneFiles.inputs(view) : ControlPlaneFiles.Inputs.NONE,
                        config.join(host),
                        config.discovery(),
                        host.controlPlane() ? KubeadmConfig.localServer(host.config()) : "",
                        stale,
                        PodPatches.inputs(view, host)))
                .skippable(!host.controlPlane())
                .planned();
    }

    static Script script() {
        return Script.file("join/join.sh")
                .with("kubelet/kubelet-says.sh", "kubelet/static-pods.sh", "join/earlier-node.sh", "pki/bundle.sh")
                .with("pki/user-files.sh", "kubeadm/patches.sh");
    }

    public StepResult run(Inputs inputs) {
        return run(script(), inputs, inputs.staleNode());
    }

    /** Runs a script with the secrets that a host needs to authenticate to the cluster. */
    public StepResult run(Script script, Record inputs, Optional<String> staleNode) {
        try {
            return context.runJob(script, inputs, () -> secrets(staleNode));
        } finally {
            if (token != null) {
                takeBack(token);
            }
        }
    }

    private Map<String, Secret> secrets(Optional<String> staleNode) {
        var secrets = new TreeMap<String, Secret>();
        try (var api = context.api()) {
            staleNode.ifPresent(api.nodes()::remove);
            token = api.tokens().create(TOKEN_LIFETIME);
        }
        secrets.put(name(KubeadmConfig.TOKEN), token);
        var ca = read("pki/read-ca.sh") + "\n";
        secrets.put(
                name(KubeadmConfig.CA_DATA),
                new Secret(Base64.getEncoder().encodeToString(ca.getBytes(StandardCharsets.US_ASCII))));
        if (controlPlane) {
            secrets.put(PKI, new Secret(read("pki/read-pki.sh")));
        }
        return secrets;
    }

    /** A failure to delete the token does not fail the join, because the token expires. */
    private void takeBack(Secret token) {
        try (var api = context.api()) {
            api.tokens().delete(token);
        } catch (OperatorException e) {
            context.progress()
                    .line("could not delete the join token, which remains valid until it expires: " + e.getMessage());
        }
    }

    /** Returns the script's output from the first control plane that provides any. */
    private String read(String script) {
        OperatorException last = null;
        for (var host : context.input().controlPlanes()) {
            try {
                var result = context.session(host)
                        .run(new Command(
                                script,
                                Script.file(script).with("pki/user-files.sh").text(),
                                Map.of(),
                                READ));
                if (result.succeeded() && !result.stdout().isBlank()) {
                    return result.stdout().strip();
                }
            } catch (HostException e) {
                last = FailureKind.HOST_UNREACHABLE.error("read the cluster's CA", e.host(), e.getMessage(), e.next());
            }
        }
        if (last != null) {
            throw last;
        }
        throw FailureKind.RUNTIME.error(
                "read the cluster's CA",
                "",
                "not found on any control plane",
                "check that the first control plane was initialized");
    }

    private static String name(String placeholder) {
        return placeholder.replace("@@", "");
    }
}
