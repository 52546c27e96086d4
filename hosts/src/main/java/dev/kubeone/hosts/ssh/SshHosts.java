package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.FirstContact;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.hosts.KeyAccess;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The SSH implementation of {@link Hosts}, with one shared connection per address. */
public final class SshHosts implements Hosts {
    private static final Duration IDLE = Duration.ofMinutes(5);
    private static final Duration LOOKS = Duration.ofMinutes(1);

    private final Map<HostAddress, SshConnection> connections = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(daemons("ssh-hosts"));
    private final CountDownLatch closed = new CountDownLatch(1);
    private final SudoTrials trials;
    private final KeyAccess access;
    private final HostKeys keys;
    private final SshDialer dialer;

    private final ScheduledExecutorService clock;

    /** Creates a pool that closes connections after five idle minutes. */
    public SshHosts(SshOptions options) {
        this(options, () -> "");
    }

    /** @param run identifies the run for which the calling thread works; a rejected sudo password is remembered only for that */
    public SshHosts(SshOptions options, Supplier<String> run) {
        this(options, run, IDLE, LOOKS);
    }

    /** @param every the interval between checks for idle connections */
    SshHosts(SshOptions options, Supplier<String> run, Duration idle, Duration every) {
        trials = new SudoTrials(run);
        access = options.keys();
        keys = new HostKeys(options);
        dialer = new SshDialer(options, keys, address -> connection(address).carryingOthers());
        clock = Executors.newSingleThreadScheduledExecutor(daemons("ssh-idle"));
        var unused = clock.scheduleWithFixedDelay(
                () -> connections.values().forEach(one -> one.closeIfIdle(idle)),
                every.toMillis(),
                every.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    @Override
    public HostSession session(HostAddress address) {
        var connection = connection(address);
        var shell = address.sudoPassword().isEmpty()
                ? connection
                : new PasswordSudo(connection, address, access, trials, threads);
        return new SshSession(connection, shell, threads, closed);
    }

    public FirstContact firstContact() {
        return new SshFirstContact(dialer, keys);
    }

    /** The number of open connections. */
    public long connections() {
        return connections.values().stream().filter(SshConnection::isOpen).count();
    }

    SshConnection connection(HostAddress address) {
        // A sealed password differs for every command.
        return connections.computeIfAbsent(
                address.withoutSudoPassword(), at -> new SshConnection(at, dialer, threads, closed));
    }

    @Override
    public void close() {
        closed.countDown();
        clock.shutdownNow();
        // Leave the threads running so that they can disconnect cleanly. They exit when idle.
        connections.values().forEach(SshConnection::close);
    }

    static ThreadFactory daemons(String name) {
        return work -> {
            var thread = new Thread(work, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Implements {@link FirstContact} with an SSH handshake and the known_hosts file. */
    record SshFirstContact(SshDialer dialer, HostKeys keys) implements FirstContact {

        @Override
        public Optional<String> newKey(HostAddress host) {
            return keys.needsConfirmation(host) ? Optional.of(dialer.scan(host).fingerprint()) : Optional.empty();
        }

        @Override
        public void trust(HostAddress host, String fingerprint) {
            keys.trust(host, dialer.scan(host), fingerprint);
        }
    }
}
