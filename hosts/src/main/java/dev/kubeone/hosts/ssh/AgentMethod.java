package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AbstractAuthMethod;
import org.jspecify.annotations.Nullable;

/**
 * Public key authentication (RFC 4252, section 7) with one agent key. Offers the key first and signs only if the server
 * accepts it.
 */
final class AgentMethod extends AbstractAuthMethod {
    private static final int SIGN_WITH_SHA512 = 4;

    private final AgentSocket agent;
    private final AgentSocket.Key key;
    private final String algorithm;
    private volatile @Nullable HostException failure;
    private volatile Supplier<Duration> signingTime = () -> Duration.ZERO;

    AgentMethod(AgentSocket agent, AgentSocket.Key key) {
        super("publickey");
        this.agent = agent;
        this.key = key;
        this.algorithm = key.shown().type().replaceFirst("^ssh-rsa", "rsa-sha2-512");
    }

    Optional<HostException> failure() {
        return Optional.ofNullable(failure);
    }

    /** How long the agent took to sign, or has taken so far. */
    Duration signingTime() {
        return signingTime.get();
    }

    @Override
    protected SSHPacket buildReq() throws UserAuthException {
        return request(false);
    }

    private SSHPacket request(boolean signed) throws UserAuthException {
        var packet = super.buildReq();
        packet.putBoolean(signed).putString(algorithm).putBytes(key.shown().blob());
        return packet;
    }

    @Override
    public void handle(Message message, SSHPacket packet) throws UserAuthException, TransportException {
        if (message != Message.USERAUTH_60) {
            super.handle(message, packet);
            return;
        }
        var request = request(true);
        var signed = new Buffer.PlainBuffer()
                .putString(params.getTransport().getSessionID())
                .putBuffer(request)
                .getCompactData();
        request.putBytes(sign(signed));
        params.getTransport().write(request);
    }

    private byte[] sign(byte[] data) throws UserAuthException {
        var beganAtNanos = System.nanoTime();
        signingTime = () -> Duration.ofNanos(System.nanoTime() - beganAtNanos);
        try {
            return agent.sign(key, data, algorithm.startsWith("rsa-sha2-512") ? SIGN_WITH_SHA512 : 0);
        } catch (HostException e) {
            failure = e;
            throw new UserAuthException("the SSH agent failed to sign", e);
        } finally {
            var took = signingTime();
            signingTime = () -> took;
        }
    }
}
