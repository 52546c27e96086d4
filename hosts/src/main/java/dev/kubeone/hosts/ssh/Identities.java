package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.schmizz.sshj.userauth.method.AuthMethod;
import net.schmizz.sshj.userauth.method.AuthPublickey;

/** What we show to a host to be let in: the key file of its address, then the keys of its agent. As with ssh, one of the two that cannot be used does not keep the other from being shown. */
final class Identities {
    /** sshd's MaxAuthTries is 6 unless it is set; the last try is not to be its last word. */
    private static final int A_CONNECTION = 5;

    private final List<AuthMethod> methods = new ArrayList<>();
    private final List<AgentMethod> ofAgent = new ArrayList<>();
    private final List<String> names = new ArrayList<>();

    private final List<HostException> unusable = new ArrayList<>();

    private Identities() {}

    /** @throws HostException if nothing that the address names can be used */
    static Identities of(HostAddress at) {
        var identities = new Identities();
        if (!at.privateKeyFile().isBlank()) {
            identities.ifUsable(() -> identities.addFile(at));
        }
        if (!at.agentSocket().isBlank()) {
            identities.ifUsable(() -> identities.addAgent(at));
        }
        if (identities.methods.isEmpty() && !identities.unusable.isEmpty()) {
            throw identities.unusable.get(0);
        }
        if (identities.methods.isEmpty()) {
            throw Failures.credentials(
                    at,
                    at.agentSocket().isBlank()
                            ? "neither a private key file nor an agent is named"
                            : "the agent at " + at.agentSocket() + " holds no key that could be used",
                    "Name a key file (sshPrivateKeyFile) or an agent (sshAgentSocket), and add the key with ssh-add.",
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

    private void addFile(HostAddress at) {
        methods.add(new AuthPublickey(KeyFile.read(at)));
        names.add("the key " + at.privateKeyFile()
                + (at.certificateFile().isBlank() ? "" : " and the certificate " + at.certificateFile()));
    }

    private void addAgent(HostAddress at) {
        var agent = AgentSocket.of(at);
        for (var key : agent.keys()) {
            ofAgent.add(new AgentMethod(agent, key));
        }
        methods.addAll(ofAgent);
        names.add("the " + ofAgent.size() + " keys of the agent at " + at.agentSocket());
    }

    /** In the order in which they are shown, as many at a time as a host looks at in one connection. */
    List<List<AuthMethod>> methods() {
        return IntStream.rangeClosed(0, (methods.size() - 1) / A_CONNECTION)
                .map(group -> group * A_CONNECTION)
                .mapToObj(first -> methods.subList(first, Math.min(methods.size(), first + A_CONNECTION)))
                .toList();
    }

    /** Why the key file or the agent was left out, if one was. */
    Optional<HostException> leftOut() {
        return unusable.stream().findFirst();
    }

    /** Why the agent would not sign, if that is what happened. */
    Optional<HostException> failure() {
        return ofAgent.stream().flatMap(method -> method.failure().stream()).findFirst();
    }

    @Override
    public String toString() {
        return String.join(" and ", names);
    }
}
