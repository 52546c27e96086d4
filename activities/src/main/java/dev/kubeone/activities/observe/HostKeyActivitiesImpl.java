package dev.kubeone.activities.observe;

import dev.kubeone.hosts.FirstContact;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.HostKeysAnswer;
import dev.kubeone.model.messages.HostKeysRequest;
import dev.kubeone.model.messages.NewHostKey;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.step.Parallel;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.HostKeyActivities;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and records the keys of unknown hosts: first of bastions, then of the hosts behind known bastions.
 *
 * @param forbidden whether clients may not add keys
 */
public record HostKeyActivitiesImpl(FirstContact contact, boolean forbidden) implements HostKeyActivities {
    private static final Logger LOG = LoggerFactory.getLogger(HostKeyActivitiesImpl.class);
    private static final String ACTION = "accept the host key";
    private static final int AT_ONCE = 50;

    @Override
    public HostKeysAnswer hostKeys(HostKeysRequest request) {
        if (forbidden && !request.confirmed().isEmpty()) {
            throw FailureCodec.encode(HostKeysAnswer.refusal(request.confirmed()), null);
        }
        var hosts = request.hosts().stream().map(HostAddresses::of).toList();
        var bastions = newKeys(hosts.stream().flatMap(host -> Stream.ofNullable(host.bastion())), request);
        var others = newKeys(hosts.stream().filter(host -> !behind(host, bastions)), request);
        return new HostKeysAnswer(
                Stream.concat(bastions.stream(), others.stream()).toList(), forbidden);
    }

    private static boolean behind(HostAddress host, List<NewHostKey> bastions) {
        var bastion = host.bastion();
        return bastions.stream().anyMatch(key -> isOf(key, host) || (bastion != null && isOf(key, bastion)));
    }

    private List<NewHostKey> newKeys(Stream<HostAddress> hosts, HostKeysRequest request) {
        var distinct = new LinkedHashMap<String, HostAddress>();
        hosts.forEach(host -> distinct.putIfAbsent(host.host() + " " + host.port(), host));
        try {
            return Parallel.map(AT_ONCE, distinct.values(), host -> newKey(host, request.confirmed())).stream()
                    .flatMap(Optional::stream)
                    .toList();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw FailureCodec.encode(
                    new Failure(FailureKind.RUNTIME, "check host keys", "", "the worker is shutting down", "retry"), e);
        }
    }

    private Optional<NewHostKey> newKey(HostAddress host, List<NewHostKey> confirmed) {
        confirmed.stream().filter(key -> isOf(key, host)).findFirst().ifPresent(key -> trust(host, key));
        try {
            return contact.newKey(host).map(key -> new NewHostKey(host.name(), host.host(), host.port(), key));
        } catch (HostException e) {
            // The command that follows decides what an unreachable host means, and reports it.
            LOG.info("Could not read the host key of {}: {}", host.name(), e.getMessage());
            return Optional.empty();
        }
    }

    private void trust(HostAddress host, NewHostKey key) {
        try {
            contact.trust(host, key.fingerprint());
            LOG.info("Trusting the host key {} of {}:{}", key.fingerprint(), host.host(), host.port());
        } catch (HostException e) {
            throw FailureCodec.encode(HostFailures.of(ACTION, e), e);
        }
    }

    private static boolean isOf(NewHostKey key, HostAddress host) {
        return key.host().equals(host.host()) && key.port() == host.port();
    }
}
