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
 * What joining as a control plane and joining as a worker have in common. The token, and for control planes the shared
 * keys, are made or read only when the job really starts, live in the memory of worker and host, and the token is taken
 * back afterwards.
 */
public final class Join {
    private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(20);
    private static final Duration READ = Duration.ofSeconds(20);

    private static final String PKI = "PKI_ARCHIVE";

    /** What a host makes itself known with. */
    public static final Set<String> TOKEN = Set.of(name(KubeadmConfig.TOKEN), name(KubeadmConfig.CA_DATA));

    /** What the script gets of a control plane's; a worker gets no keys. */
    static final Set<String> SECRETS = Set.of(name(KubeadmConfig.TOKEN), name(KubeadmConfig.CA_DATA), PKI);

    private final StepContext context;
    private final boolean controlPlane;
    private @Nullable Secret token;

    /**
     * What a join must know.
     *
     * @param apiServer the host's own, which is to answer afterwards; "" on workers
     * @param staleNode a Node object that goes first: kubeadm does not join a name whose Node still counts as Ready
     */
    public record Inputs(
            ControlPlaneFiles.Inputs files,
            String kubeadmConfig,
            String discovery,
            String apiServer,
            Optional<String> staleNode) {}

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
                ? "an earlier join did not end"
                : stale.map(node -> "the host was reinstalled: its old Node " + node + " is deleted")
                        .orElse("the host is not a node yet");
        var config = new KubeadmConfig(view);
        return Need.of(step, host, reason)
                .inputs(new Inputs(
                        host.controlPlane() ? ControlPlaneFiles.inputs(view) : ControlPlaneFiles.Inputs.NONE,
                        config.join(host),
                        config.discovery(),
                        host.controlPlane() ? KubeadmConfig.localServer(host.config()) : "",
                        stale))
                .policy(600, 4, !host.controlPlane())
                .planned();
    }

    static Script script() {
        return Script.file("join/join.sh")
                .with("kubelet/kubelet-says.sh", "kubelet/static-pods.sh", "join/earlier-node.sh");
    }

    public StepResult run(Inputs inputs) {
        return run(script(), inputs, inputs.staleNode());
    }

    /** Runs a script with what a host needs that makes itself known to the cluster. */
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

    /** A token that cannot be taken back now expires by itself; the join is not undone for that. */
    private void takeBack(Secret token) {
        try (var api = context.api()) {
            api.tokens().delete(token);
        } catch (OperatorException e) {
            context.progress().line("the join token stays until it expires: " + e.getMessage());
        }
    }

    /** From the first control plane that has what is asked for. */
    private String read(String script) {
        OperatorException last = null;
        for (var host : context.input().controlPlanes()) {
            try {
                var result = context.session(host)
                        .run(new Command(script, Script.file(script).text(), Map.of(), READ));
                if (result.succeeded() && !result.stdout().isBlank()) {
                    return result.stdout().strip();
                }
            } catch (HostException e) {
                last = new OperatorException(
                        FailureKind.HOST_UNREACHABLE, "read the cluster's CA", e.host(), e.getMessage(), e.next());
            }
        }
        if (last != null) {
            throw last;
        }
        throw new OperatorException(
                FailureKind.RUNTIME,
                "read the cluster's CA",
                "",
                "no control plane has it",
                "check that the first control plane was initialised");
    }

    private static String name(String placeholder) {
        return placeholder.replace("@@", "");
    }
}
