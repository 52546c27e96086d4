package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Keeps a wrong sudo password from locking accounts. A run tries a password on one host at a time until one has accepted it, and
 * does not repeat a rejected one. The next run tries it again, because the operator may have unlocked the account.
 */
final class SudoTrials {
    /** Longer than the gaps between a run's requests, and shorter than an operator needs to correct something and retry. */
    private static final Duration REMEMBERED = Duration.ofSeconds(30);

    private final Map<Key, Trial> trials = new HashMap<>();
    private final Supplier<String> run;

    /** @param run identifies the run for which the calling thread works */
    SudoTrials(Supplier<String> run) {
        this.run = run;
    }

    private record Key(String run, String user, String password) {
        @Override
        public String toString() {
            return user;
        }
    }

    synchronized Trial of(HostAddress at, Secret password) {
        var now = Instant.now();
        trials.values().removeIf(trial -> trial.used.plus(REMEMBERED).isBefore(now));
        var trial = trials.computeIfAbsent(new Key(run.get(), at.user(), password.reveal()), any -> new Trial());
        trial.used = now;
        return trial;
    }

    /** What one run has learned about a user's password. */
    static final class Trial {
        private final Map<String, Object> locks = new ConcurrentHashMap<>();
        private final Set<String> granted = ConcurrentHashMap.newKeySet();
        private final Map<String, Rejection> rejections = new ConcurrentHashMap<>();
        private volatile boolean accepted;
        private volatile Instant used = Instant.now();

        private record Rejection(HostAddress by, Instant at) {}

        /** Whether sudo has started a command on the host, so that more commands risk nothing. */
        boolean isSafe(HostAddress at) {
            return granted.contains(at.name());
        }

        /** Runs an attempt while no other one could fail for the same reason. */
        <T> T alone(HostAddress at, Supplier<T> attempt) {
            synchronized (locks.computeIfAbsent(at.name(), any -> new Object())) {
                synchronized (this) {
                    if (!accepted) {
                        return attempt.get();
                    }
                }
                return attempt.get();
            }
        }

        /** Returns the host that has rejected the password, unless the other one may have another password. */
        Optional<HostAddress> rejectedBy(HostAddress at) {
            rejections.values().removeIf(each -> each.at().plus(REMEMBERED).isBefore(Instant.now()));
            return Optional.ofNullable(rejections.get(at.name()))
                    .or(() -> rejections.values().stream()
                            .filter(any -> !accepted)
                            .findAny())
                    .map(Rejection::by);
        }

        /** @param prompted whether the password was needed */
        void granted(HostAddress at, boolean prompted) {
            granted.add(at.name());
            if (prompted) {
                accepted = true;
            }
        }

        void rejected(HostAddress at) {
            granted.remove(at.name());
            rejections.put(at.name(), new Rejection(at, Instant.now()));
        }
    }
}
