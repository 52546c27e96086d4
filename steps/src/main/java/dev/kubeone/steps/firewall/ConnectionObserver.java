package dev.kubeone.steps.firewall;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClosedPorts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.ConnectionsRequest;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Parallel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tests the required connections between hosts before the cluster exists. Hosts that are not nodes yet listen briefly,
 * and the other hosts connect to them. This detects firewalls, security groups and wrong addresses.
 */
public record ConnectionObserver(Hosts hosts) {
    private static final int API_SERVER = 6443;
    private static final List<Integer> ETCD = List.of(2379, 2380);
    private static final int KUBELET = 10250;
    private static final int MOST_AT_ONCE = 50;

    private static final Duration LIMIT = Duration.ofSeconds(50);
    private static final String LISTEN = Script.file("firewall/listen.sh").withoutPrelude();
    private static final String CONNECT = Script.file("firewall/connect.sh").withoutPrelude();

    /** The error when no process is listening. */
    private static final String REFUSED = "Connection refused";

    /** Returns the closed ports. On a node, a refused connection only means that the process is not running. */
    public ClosedPorts observe(ConnectionsRequest request) {
        var ends = Stream.concat(
                        request.controlPlanes().stream().map(host -> new End(host, true, request)),
                        request.workers().stream().map(host -> new End(host, false, request)))
                .toList();
        var bare = ends.stream().filter(end -> !end.node()).toList();
        var unknown = new ConcurrentSkipListMap<String, String>();
        try {
            try {
                Parallel.map(MOST_AT_ONCE, bare, end -> listen(end, unknown));
                var reached = ends.stream()
                        .filter(end -> !unknown.containsKey(end.name()))
                        .toList();
                var failed = Parallel.map(MOST_AT_ONCE, ends, from -> connect(from, reached, unknown));
                return new ClosedPorts(
                        closed(failed.stream().flatMap(List::stream).toList(), unknown));
            } finally {
                Parallel.map(MOST_AT_ONCE, bare, end -> command(end, "listen", LISTEN, Map.of("PORTS", "")));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HostException(
                    HostException.Kind.UNREACHABLE, "", "the connectivity check was interrupted", "retry", e);
        }
    }

    /** The source or destination of a required connection. */
    private record End(HostConfig host, boolean controlPlane, boolean node) {
        End(HostConfig host, boolean controlPlane, ConnectionsRequest request) {
            this(host, controlPlane, request.nodes().contains(host.displayName()));
        }

        String name() {
            return host.displayName();
        }

        /** Returns the ports of the other host that this host connects to. */
        List<Integer> ports(End other) {
            var ports = new ArrayList<Integer>();
            if (other.controlPlane) {
                ports.add(API_SERVER);
            }
            if (controlPlane) {
                ports.add(KUBELET);
            }
            if (controlPlane && other.controlPlane) {
                ports.addAll(ETCD);
            }
            return ports;
        }
    }

    /** The ports of a host that other hosts connect to. */
    static List<String> ports(boolean controlPlane) {
        return (controlPlane ? Stream.of(API_SERVER, 2379, 2380, KUBELET) : Stream.of(KUBELET))
                .map(String::valueOf)
                .toList();
    }

    private record Failed(String from, End to, int port, String how) {}

    /** @param unknown collects, by host name, the reason why a host cannot listen */
    private ProbeOutput listen(End end, Map<String, String> unknown) {
        var ports = String.join(" ", ports(end.controlPlane()));
        return command(end, "listen", LISTEN, Map.of("PORTS", ports)).orWhy(end, unknown);
    }

    /** Returns the failed connections from one host to the others. */
    private List<Failed> connect(End from, List<End> others, Map<String, String> unknown) {
        var byAddress = new TreeMap<String, End>();
        var wanted = new ArrayList<String>();
        for (var to : others) {
            if (!to.equals(from) && !(from.node() && to.node())) {
                byAddress.put(to.host().privateAddress(), to);
                from.ports(to).forEach(port -> wanted.add(to.host().privateAddress() + " " + port));
            }
        }
        if (wanted.isEmpty()) {
            return List.of();
        }
        return command(from, "connect", CONNECT, Map.of("ENDS", String.join("\n", wanted)))
                .orWhy(from, unknown)
                .output()
                .lines()
                .map(line -> line.split(" ", 3))
                .map(words -> new Failed(from.name(), end(byAddress, words[0]), Integer.parseInt(words[1]), words[2]))
                .filter(failed -> !(failed.to().node() && failed.how().equals(REFUSED)))
                .toList();
    }

    private static End end(Map<String, End> byAddress, String address) {
        return Objects.requireNonNull(byAddress.get(address), () -> "unexpected address " + address);
    }

    private static Map<String, List<CheckFact>> closed(List<Failed> failed, Map<String, String> unknown) {
        var closed = new TreeMap<String, List<CheckFact>>();
        unknown.forEach((host, why) -> closed.put(host, new ArrayList<>(List.of(closed("", why)))));
        var byPort = failed.stream()
                .collect(Collectors.groupingBy(
                        failure -> failure.to().name() + " " + failure.port(), TreeMap::new, Collectors.toList()));
        byPort.values()
                .forEach(same -> closed.computeIfAbsent(same.get(0).to().name(), host -> new ArrayList<>())
                        .add(closed(String.valueOf(same.get(0).port()), who(same))));
        return closed;
    }

    private static CheckFact closed(String port, String detail) {
        return CheckFact.of("firewall.closed", port, detail);
    }

    /** Lists the errors and the affected hosts, such as "no response for cp-2, cp-3". */
    private static String who(List<Failed> same) {
        return same.stream()
                .collect(Collectors.groupingBy(
                        Failed::how, TreeMap::new, Collectors.mapping(Failed::from, Collectors.toList())))
                .entrySet()
                .stream()
                .map(how -> how.getKey() + " for " + some(how.getValue()))
                .collect(Collectors.joining("; "));
    }

    /** Abbreviates the list, because a closed control plane port affects all workers. */
    public static String some(List<String> names) {
        var most = 3;
        return names.size() <= most + 1
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, most)) + " and " + (names.size() - most) + " more";
    }

    /** @param problem why the command failed, or "" */
    private record ProbeOutput(String output, String problem) {
        ProbeOutput orWhy(End end, Map<String, String> unknown) {
            if (!problem.isEmpty()) {
                unknown.put(end.name(), problem);
            }
            return this;
        }
    }

    private ProbeOutput command(End end, String name, String script, Map<String, String> environment) {
        try {
            var result = hosts.session(HostAddresses.of(end.host())).run(new Command(name, script, environment, LIMIT));
            return new ProbeOutput(
                    result.stdout(),
                    result.succeeded() ? "" : result.stderr().strip().replaceFirst("(?s)^.*\n", ""));
        } catch (HostException e) {
            return new ProbeOutput("", e.getMessage());
        }
    }
}
