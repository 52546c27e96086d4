package dev.kubeone.steps.record;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.plan.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The hosts for one request outside a run. Each is checked before its first use, so that nothing is read from or done to a host
 * of another cluster. Unlike other {@link Hosts}, it therefore connects when a session is requested.
 */
public final class ClusterHosts implements Hosts {
    private final Hosts hosts;
    private final String cluster;
    private final String id;
    private final Map<HostAddress, Marks> checked = new ConcurrentHashMap<>();

    /** @param id the cluster's ID, or "" if only its name is known */
    public ClusterHosts(Hosts hosts, String cluster, String id) {
        this.hosts = hosts;
        this.cluster = cluster;
        this.id = id;
    }

    /** @throws HostException of kind OTHER_CLUSTER, or if the host cannot be checked */
    @Override
    public HostSession session(HostAddress address) {
        var session = hosts.session(address);
        var marks = checked.get(address);
        if (marks == null) {
            marks = MarkFiles.read(session);
            checked.put(address, marks);
        }
        refusal(address, marks).ifPresent(refusal -> {
            throw refusal;
        });
        return session;
    }

    public HostSession session(HostConfig host) {
        return session(HostAddresses.of(host));
    }

    /**
     * Returns the hosts that respond and belong to the cluster, for a request that connects to them in another way.
     *
     * @throws OperatorException if there is none
     */
    public List<HostConfig> confirmed(String what, List<HostConfig> candidates) {
        var failures = new ConcurrentHashMap<HostConfig, Failure>();
        MarkFiles.each(candidates, host -> {
            try {
                session(host);
            } catch (HostException e) {
                failures.put(host, HostFailures.of(what, e));
            }
            return host;
        });
        var confirmed =
                candidates.stream().filter(host -> !failures.containsKey(host)).toList();
        if (confirmed.isEmpty()) {
            throw new OperatorException(Objects.requireNonNull(failures.get(candidates.get(0))));
        }
        return confirmed;
    }

    /**
     * Returns the result of the first host that belongs to the cluster and provides one. It does not wait for the other hosts.
     *
     * @throws OperatorException with the failure of a host that could not be checked, if there is one
     */
    public <R> R first(String what, List<HostConfig> candidates, Function<HostConfig, R> request) {
        var failures = new ArrayList<Failure>();
        for (var host : candidates) {
            try {
                session(host);
                return request.apply(host);
            } catch (HostException e) {
                failures.add(HostFailures.of(what, e));
            } catch (OperatorException e) {
                failures.add(0, e.failure());
            }
        }
        throw new OperatorException(failures.get(failures.size() - 1));
    }

    /** Returns the lock on the hosts that were checked. */
    public Optional<LockState> lock() {
        return LockState.of(
                checked.values().stream().filter(marks -> marks.owner().equals(cluster)));
    }

    /** Runs a request. If it fails after a host was refused, that refusal is the cause that is reported. */
    public <R> R explained(String what, Supplier<R> request) {
        try {
            return request.get();
        } catch (OperatorException e) {
            throw checked.entrySet().stream()
                    .flatMap(host -> refusal(host.getKey(), host.getValue()).stream())
                    .min(Comparator.comparing(HostException::host))
                    .map(refusal -> new OperatorException(HostFailures.of(what, refusal), e))
                    .orElse(e);
        }
    }

    private Optional<HostException> refusal(HostAddress host, Marks marks) {
        return problem(marks)
                .map(problem -> new HostException(
                        HostException.Kind.OTHER_CLUSTER, host.name(), problem.why(), problem.next(), null));
    }

    private Optional<Problem> problem(Marks marks) {
        var next = "pass the cluster's current manifest with -m FILE";
        if (!marks.owner().isEmpty() && !marks.owner().equals(cluster)) {
            return Problem.of("the host belongs to cluster " + marks.owner() + ", not to " + cluster, next);
        }
        if (!id.isEmpty() && marks.node() && marks.owner().isEmpty()) {
            return Problem.of("the host belongs to another Kubernetes cluster, not to " + cluster, next);
        }
        return id.isEmpty() || marks.id().isEmpty() || marks.id().equals(id)
                ? Optional.empty()
                : Optional.of(SameCluster.replaced("the host belongs to", cluster, marks.id(), id));
    }

    /** The connections are shared, and stay open. */
    @Override
    public void close() {}
}
