package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.KeyAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.userauth.method.AuthMethod;
import net.schmizz.sshj.userauth.method.AuthPublickey;

/**
 * The identities offered to a host: the configured key file, then the agent's keys. As with ssh, if one source is
 * unusable, the other is still tried.
 */
final class Identities {
    /** Stays below the default sshd MaxAuthTries of 6, so that sshd does not disconnect on the last attempt. */
    private static final int A_CONNECTION = 5;

    private final List<AuthMethod> methods = new ArrayList<>();
    private final List<AgentMethod> ofAgent = new ArrayList<>();
    private final List<String> names = new ArrayList<>();

    private final List<HostException> unusable = new ArrayList<>();

    /** The attempts that the key file takes beyond its first. */
    private int furtherAttempts;

    private Identities() {}

    /** @throws HostException if none of the configured identities is usable */
    static Identities of(HostAddress at, KeyAccess access) {
        var identities = new Identities();
        if (!at.privateKeyFile().isBlank()) {
            identities.ifUsable(() -> identities.addFile(at, access));
        }
        if (!at.agentSocket().isBlank()) {
            identities.ifUsable(() -> identities.addAgent(at, access));
        }
        if (identities.methods.isEmpty() && !identities.unusable.isEmpty()) {
            throw identities.unusable.get(0);
        }
        if (identities.methods.isEmpty()) {
            throw Failures.credentials(
                    at,
                    at.agentSocket().isBlank()
                            ? "neither a private key file nor an SSH agent is configured"
                            : "the SSH agent at " + at.agentSocket() + " has no usable key",
                    "Set sshPrivateKeyFile, or set sshAgentSocket and add the key with ssh-add.",
                    null);
        }
        return identities;
    }

    private void ifUsable(Runnable add) {
        try {
            add.run();
        } catch (HostException e) {
            unusable.add(e);
        }
    }

    private void addFile(HostAddress at, KeyAccess access) {
        requireAllowed(at, access, at.privateKeyFile(), at.certificateFile());
        var key = KeyFile.read(at, access);
        methods.add(new AuthPublickey(key));
        if (key.getType() == KeyType.RSA || key.getType() == KeyType.RSA_CERT) {
            furtherAttempts = RsaAlgorithms.ATTEMPTS - 1;
        }
        names.add("the key " + at.privateKeyFile()
                + (at.certificateFile().isBlank() ? "" : " and the certificate " + at.certificateFile()));
    }

    static void requireAllowed(HostAddress at, KeyAccess access, String... sources) {
        Stream.of(sources)
                .filter(source -> !source.isBlank())
                .forEach(source -> access.refusal(source).ifPresent(why -> {
                    throw Failures.credentials(
                            at,
                            source + " cannot be used because " + why,
                            "Specify a file or variable that the worker allows.",
                            null);
                }));
    }

    private void addAgent(HostAddress at, KeyAccess access) {
        requireAllowed(at, access, at.agentSocket(), at.certificateFile());
        var agent = AgentSocket.of(at);
        for (var key : agent.keys()) {
            ofAgent.add(new AgentMethod(agent, key));
        }
        methods.addAll(ofAgent);
        names.add("the " + ofAgent.size() + " keys of the SSH agent at " + at.agentSocket());
    }

    /** The authentication methods in order, split into groups that each fit into one connection. */
    List<List<AuthMethod>> methods() {
        return IntStream.iterate(-furtherAttempts, first -> first < methods.size(), first -> first + A_CONNECTION)
                .mapToObj(first -> methods.subList(Math.max(0, first), Math.min(methods.size(), first + A_CONNECTION)))
                .toList();
    }

    /** The time spent so far waiting for the agent's signatures. */
    Duration signingTime() {
        return ofAgent.stream().map(AgentMethod::signingTime).reduce(Duration.ZERO, Duration::plus);
    }

    /** The reason that the key file or the agent was skipped, if any. */
    Optional<HostException> leftOut() {
        return unusable.stream().findFirst();
    }

    /** The agent's signing failure, if any. */
    Optional<HostException> failure() {
        return ofAgent.stream().flatMap(method -> method.failure().stream()).findFirst();
    }

    @Override
    public String toString() {
        return String.join(" and ", names);
    }
}
