package dev.kubeone.hosts.ssh;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.common.Buffer;

/** A client for an SSH agent on a Unix socket (draft-ietf-sshm-ssh-agent). Lists keys and requests signatures. */
final class AgentSocket {
    private static final byte REQUEST_IDENTITIES = 11;
    private static final byte IDENTITIES_ANSWER = 12;
    private static final byte SIGN_REQUEST = 13;
    private static final byte SIGN_RESPONSE = 14;
    private static final int LONGEST_ANSWER = 256 * 1024;

    /** Allows time for user confirmation, but prevents a hung agent from blocking the connection indefinitely. */
    static final Duration LONGEST_WAIT = Duration.ofSeconds(60);

    private static final ScheduledExecutorService CLOCK =
            Executors.newSingleThreadScheduledExecutor(SshHosts.daemons("ssh-agents"));

    private static final String LOCAL =
            " A local worker uses the agent of the shell that started it. To use this shell's agent, run `kubeone-client local stop` first.";

    private final HostAddress at;
    private final String path;
    private final Duration longestWait;

    /** @param longestWait the timeout for each agent request */
    AgentSocket(HostAddress at, String path, Duration longestWait) {
        this.at = at;
        this.path = path;
        this.longestWait = longestWait;
    }

    static AgentSocket of(HostAddress at) {
        var socket = at.agentSocket();
        if (!socket.startsWith("env:")) {
            return new AgentSocket(at, socket, LONGEST_WAIT);
        }
        var path = System.getenv(socket.substring(4));
        if (path == null || path.isBlank()) {
            throw Failures.credentials(
                    at,
                    "the SSH agent socket variable " + socket.substring(4) + " is not set",
                    "Start ssh-agent on the worker's machine, or specify a key file." + LOCAL,
                    null);
        }
        return new AgentSocket(at, path, LONGEST_WAIT);
    }

    /**
     * A key in the agent.
     *
     * @param shown the identity offered to the host: the key itself or the configured certificate for it
     */
    record Key(HostKey held, HostKey shown) {}

    /** Returns the agent's keys, or only the matching key if a certificate is configured. */
    List<Key> keys() {
        var held = held();
        if (at.certificateFile().isBlank() || !at.privateKeyFile().isBlank()) {
            return held.stream().map(key -> new Key(key, key)).toList();
        }
        var certificate = (Certificate<?>) KeyFile.certificate(at);
        var key = HostKey.of(certificate.getKey());
        var shown = HostKey.of(certificate);
        return held.stream().filter(key::equals).map(one -> new Key(one, shown)).toList();
    }

    private List<HostKey> held() {
        try {
            var answer = ask(new Buffer.PlainBuffer().putByte(REQUEST_IDENTITIES), IDENTITIES_ANSWER);
            var keys = new ArrayList<HostKey>();
            for (long left = answer.readUInt32(); left > 0; left--) {
                HostKey.of(answer.readBytes()).ifPresent(keys::add);
                answer.readString(); // comment
            }
            return keys;
        } catch (IOException e) {
            throw failure("failed to list its keys", e);
        }
    }

    /** Returns the signature, encoded for the authentication request. */
    byte[] sign(Key key, byte[] data, int flags) {
        var question = new Buffer.PlainBuffer()
                .putByte(SIGN_REQUEST)
                .putBytes(key.held().blob())
                .putBytes(data)
                .putUInt32(flags);
        try {
            return ask(question, SIGN_RESPONSE).readBytes();
        } catch (IOException e) {
            throw failure("failed to sign", e);
        }
    }

    private Buffer.PlainBuffer ask(Buffer.PlainBuffer question, byte expected) throws IOException {
        try (var socket = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return inTime(socket, () -> ask(socket, question, expected));
        }
    }

    private interface Question {
        Buffer.PlainBuffer answer() throws IOException;
    }

    /** Unix socket channels have no read timeout, so the socket is closed when the time limit expires. */
    private Buffer.PlainBuffer inTime(SocketChannel socket, Question question) throws IOException {
        var limit = CLOCK.schedule(() -> close(socket), longestWait.toMillis(), TimeUnit.MILLISECONDS);
        try {
            return question.answer();
        } catch (ClosedChannelException late) {
            // Report the timeout, not the exception caused by closing the socket.
            throw new IOException("no response within " + longestWait.toSeconds() + " s");
        } finally {
            limit.cancel(false);
        }
    }

    private static void close(SocketChannel socket) {
        try {
            socket.close();
        } catch (IOException already) {
            throw new UncheckedIOException("could not close the SSH agent socket", already);
        }
    }

    private Buffer.PlainBuffer ask(SocketChannel socket, Buffer.PlainBuffer question, byte expected)
            throws IOException {
        socket.connect(UnixDomainSocketAddress.of(path));
        var bytes = ByteBuffer.wrap(
                new Buffer.PlainBuffer().putBytes(question.getCompactData()).getCompactData());
        while (bytes.hasRemaining()) {
            socket.write(bytes);
        }
        int length = read(socket, 4).getInt();
        if (length < 1 || length > LONGEST_ANSWER) {
            throw new IOException("invalid response length of " + length + " bytes");
        }
        var answer = new Buffer.PlainBuffer(read(socket, length).array());
        if (answer.readByte() != expected) {
            throw new IOException("request refused");
        }
        return answer;
    }

    private static ByteBuffer read(SocketChannel socket, int length) throws IOException {
        var bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (socket.read(bytes) < 0) {
                throw new EOFException("connection closed by the agent");
            }
        }
        return bytes.flip();
    }

    private HostException failure(String what, IOException cause) {
        return Failures.credentials(
                at,
                "the SSH agent at " + path + " " + what + ": " + Failures.reason(cause),
                "Run `ssh-add -l` on the worker's machine. The agent may be locked or waiting for confirmation."
                        + LOCAL,
                cause);
    }
}
