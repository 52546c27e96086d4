package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostException.Kind;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import net.schmizz.keepalive.KeepAliveProvider;
import net.schmizz.keepalive.KeepAliveRunner;
import net.schmizz.sshj.DefaultConfig;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.DisconnectReason;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;
import net.schmizz.sshj.userauth.method.AuthMethod;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens an SSH connection, verifies the host key and authenticates. */
final class SshDialer {
    private static final Logger LOG = LoggerFactory.getLogger(SshDialer.class);
    private static final int KEEP_ALIVES_WITHOUT_ANSWER = 3;

    /** The banners that pam_nologin and pam_unix send before sshd disconnects. */
    private static final Pattern BARRED =
            Pattern.compile(".{0,100}(System is (booting up|going down)|account has expired).{0,200}");

    private final SshOptions options;
    private final HostKeys hostKeys;
    private final Function<HostAddress, SshConnection> bastions;
    private final DefaultConfig config = new DefaultConfig();

    SshDialer(SshOptions options, HostKeys hostKeys, Function<HostAddress, SshConnection> bastions) {
        this.options = options;
        this.hostKeys = hostKeys;
        this.bastions = bastions;
        config.setKeepAliveProvider(KeepAliveProvider.KEEP_ALIVE);
        config.setKeyAlgorithms(RsaAlgorithms.addTo(config.getKeyAlgorithms()));
    }

    SSHClient dial(HostAddress at) {
        // Load the keys first to avoid connecting without a usable identity.
        var identities = Identities.of(at, options.keys());
        var groups = identities.methods();
        for (var group : groups.subList(0, groups.size() - 1)) {
            try {
                return dial(at, identities, group);
            } catch (HostException e) {
                if (e.kind() != Kind.AUTHENTICATION_REJECTED) {
                    throw e;
                }
                LOG.debug("{} rejected this group of keys, trying the next", at.name());
            }
        }
        return dial(at, identities, groups.get(groups.size() - 1));
    }

    private SSHClient dial(HostAddress at, Identities identities, List<AuthMethod> methods) {
        var before = identities.signingTime();
        return handshake(at, () -> identities.signingTime().minus(before), client -> {
            connect(client, at);
            // sshj limits each authentication method to the transport's timeout, including the agent's time.
            var transport = client.getTransport();
            var usual = transport.getTimeoutMs();
            transport.setTimeoutMs(usual + (int) AgentSocket.LONGEST_WAIT.toMillis());
            authenticate(client, at, identities, methods);
            transport.setTimeoutMs(usual);
            return client;
        });
    }

    /** Returns the key that the host presents, without verifying it or logging in. */
    HostKey scan(HostAddress at) {
        return handshake(at, () -> Duration.ZERO, client -> {
            var scan = new KeyScan();
            try {
                connect(client, at, scan);
                throw new IllegalStateException("connected to " + Failures.where(at) + " with a rejected host key");
            } catch (IOException e) {
                var key = scan.presented().orElseThrow(() -> ConnectionErrors.to(at, e));
                giveUp(client);
                return key;
            }
        });
    }

    private <T> T handshake(HostAddress at, Supplier<Duration> excluded, Function<SSHClient, T> steps) {
        var client = new SSHClient(config);
        var limit = HandshakeLimit.start(options.connectTimeout().multipliedBy(2), excluded, () -> giveUp(client));
        try (limit) {
            return steps.apply(client);
        } catch (RuntimeException e) {
            giveUp(client);
            throw limit.exceeded()
                    ? Failures.unreachable(
                            at,
                            "accepted the connection but did not complete the SSH handshake",
                            new SocketTimeoutException())
                    : e;
        }
    }

    private void connect(SSHClient client, HostAddress at) {
        var check = hostKeys.checkOf(at);
        try {
            connect(client, at, check);
        } catch (IOException e) {
            throw check.refusal().orElseGet(() -> ConnectionErrors.to(at, e));
        }
    }

    private void connect(SSHClient client, HostAddress at, HostKeyVerifier verifier) throws IOException {
        client.addHostKeyVerifier(verifier);
        client.setConnectTimeout((int) options.connectTimeout().toMillis());
        var keepAlive = (KeepAliveRunner) client.getConnection().getKeepAlive();
        keepAlive.setKeepAliveInterval((int) Math.max(1, options.keepAlive().toSeconds()));
        keepAlive.setMaxAliveCount(KEEP_ALIVES_WITHOUT_ANSWER);
        if (at.bastion() == null) {
            client.connect(at.host(), at.port());
            // Otherwise a small packet waits for a round trip whenever another channel has just sent one.
            client.getSocket().setTcpNoDelay(true);
        } else {
            client.connectVia(bastions.apply(at.bastion())
                    .opened(bastion -> ChannelOutput.forward(bastion, at.host(), at.port())));
        }
    }

    private static void authenticate(
            SSHClient client, HostAddress at, Identities identities, List<AuthMethod> methods) {
        try {
            client.auth(at.user(), methods);
        } catch (SSHException e) {
            var barred = BARRED.matcher(client.getUserAuth().getBanner());
            if (barred.find()) {
                throw Failures.of(
                        Kind.UNREACHABLE,
                        at,
                        Failures.where(at) + " refused the login: "
                                + barred.group().strip(),
                        "If the host is booting or shutting down, wait. Otherwise, remove /run/nologin and /etc/nologin, or renew the account: `chage -E -1 "
                                + at.user() + "`.",
                        e);
            }
            if (isBroken(e)) {
                throw Failures.of(
                        Kind.UNREACHABLE,
                        at,
                        Failures.where(at) + " closed the connection during authentication: " + Failures.reason(e)
                                + ".",
                        "PAM may be denying the user (/etc/nologin, access.conf). Check the sshd log on the host.",
                        e);
            }
            var auth = client.getUserAuth();
            var methodsLeft = auth.getAllowedMethods();
            if (auth.hadPartialSuccess() || (!methodsLeft.isEmpty() && !methodsLeft.contains("publickey"))) {
                throw Failures.of(
                        Kind.AUTHENTICATION_REJECTED,
                        at,
                        Failures.where(at) + " does not accept public key authentication alone and requires "
                                + String.join(" or ", methodsLeft) + ".",
                        "Set PubkeyAuthentication yes and AuthenticationMethods publickey for this user in sshd_config. A worker cannot respond to password or code prompts.",
                        e);
            }
            throw rejected(at, identities, e);
        }
    }

    /** Whether the connection was closed without an explicit disconnect reason. */
    private static boolean isBroken(Throwable failure) {
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof TransportException || cause instanceof ConnectionException) {
                var reason = ((SSHException) cause).getDisconnectReason();
                return reason == DisconnectReason.UNKNOWN || reason == DisconnectReason.CONNECTION_LOST;
            }
        }
        return false;
    }

    private static HostException rejected(HostAddress at, Identities identities, Exception cause) {
        identities.failure().ifPresent(failure -> {
            throw failure;
        });
        return Failures.of(
                Kind.AUTHENTICATION_REJECTED,
                at,
                Failures.where(at) + " rejected authentication with " + identities + "."
                        + identities
                                .leftOut()
                                .map(why -> " " + why.getMessage())
                                .orElse(""),
                "Check the user name and that the public key is in the user's authorized_keys."
                        + " For a certificate, check that the host trusts its CA and that it has not expired."
                        + " The sshd log on the host shows other causes, such as a home or .ssh directory writable by others, AllowUsers, PermitRootLogin or a locked account.",
                cause);
    }

    private static void giveUp(SSHClient client) {
        try {
            client.disconnect();
        } catch (IOException e) {
            LOG.debug("Error closing a failed connection: {}", e.toString());
        }
    }
}
