package dev.kubeone.steps.observe;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ComponentFacts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.facts.HostFacts.Machine;
import dev.kubeone.model.facts.HostFacts.Os;
import dev.kubeone.model.facts.HostFacts.Software;
import dev.kubeone.model.facts.RecordFacts;
import dev.kubeone.model.facts.RecordFacts.FileDrift;
import dev.kubeone.steps.index.HostChecks;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses the {@code key=value} lines of the observation script. A key can occur more than once. */
public final class HostFactsParser {
    private static final String CHECK = "check.";

    private final Map<String, List<String>> values;

    private HostFactsParser(String output) {
        values = output.lines()
                .filter(line -> line.contains("="))
                .map(line -> line.split("=", 2))
                .collect(Collectors.groupingBy(
                        pair -> pair[0], TreeMap::new, Collectors.mapping(pair -> pair[1], Collectors.toList())));
    }

    /** @param askedMs, answeredMs the local time before and after the command, for comparison with the host's clock */
    public static HostFacts parse(String host, String output, long askedMs, long answeredMs) {
        var parser = new HostFactsParser(output);
        return new HostFacts(
                host,
                null,
                parser.os(),
                parser.machine(askedMs, answeredMs),
                parser.software(),
                parser.cluster(),
                parser.withPrefix("file."),
                parser.all("unreachable"),
                parser.components(),
                parser.record(),
                parser.checks());
    }

    private Os os() {
        return new Os(text("os.id"), text("os.versionId"), text("os.codename"), text("os.name"));
    }

    private Machine machine(long askedMs, long answeredMs) {
        var clock = number("clock.ms");
        // The script reads the clock first, so its run time does not count as skew.
        var skew = clock < askedMs ? clock - askedMs : Math.max(0, clock - answeredMs);
        return Machine.UNKNOWN.toBuilder()
                .architecture(text("machine.architecture"))
                .cpus((int) number("machine.cpus"))
                .memoryMb(number("machine.memoryMb"))
                .freeDiskMb(number("machine.freeDiskMb"))
                .swap(flag("machine.swap"))
                .clockSkewMs(skew)
                .hostname(text("machine.hostname"))
                .fqdn(text("machine.fqdn"))
                .machineId(text("machine.machineId"))
                .bootId(text("machine.bootId"))
                .kernel(text("machine.kernel"))
                .cgroupVersion((int) number("machine.cgroupVersion"))
                .root(flag("machine.root"))
                .listeningPorts(
                        all("machine.listening").stream().map(Integer::valueOf).toList())
                .modules(all("machine.module"))
                .sysctl(withPrefix("sysctl."))
                .build();
    }

    private Software software() {
        return new Software(
                text("software.containerd"),
                text("software.kubelet"),
                text("software.kubeadm"),
                text("software.kubectl"),
                flag("software.cniPlugins"),
                all("software.held"),
                all("software.active"),
                all("software.enabled"));
    }

    private ClusterState cluster() {
        return ClusterState.NONE.toBuilder()
                .adminConf(flag("cluster.adminConf"))
                .kubeletConf(flag("cluster.kubeletConf"))
                .staticPods(all("cluster.staticPod"))
                .etcdData(flag("cluster.etcdData"))
                .caHash(text("cluster.caHash"))
                .server(text("cluster.server"))
                .owner(text("cluster.owner"))
                .complete(flag("cluster.complete"))
                .apiHealthy(flag("cluster.apiHealthy"))
                .nodeName(text("cluster.nodeName"))
                .registersAs(text("cluster.registersAs"))
                .networkFile(text("cluster.networkFile"))
                .awaitsCertificate(flag("cluster.awaitsCertificate"))
                .expired(flag("cluster.expired"))
                .cloudProvider(text("cluster.cloudProvider"))
                .podSubnet(text("cluster.podSubnet"))
                .serviceSubnet(text("cluster.serviceSubnet"))
                .build();
    }

    private ComponentFacts components() {
        return new ComponentFacts(
                withPrefix("component."),
                text("upgrade.unfinished"),
                text("upgrade.done"),
                text("certificates.hold").isEmpty() ? ComponentFacts.UNKNOWN : number("certificates.hold"),
                text("certificates.life").isEmpty() ? 0 : number("certificates.life"),
                all("apiserver.name"),
                withPrefix("flag.kube-apiserver."),
                text("apiserver.encryption"),
                flags());
    }

    /** The controller manager always has flags, so an empty result means that flags were not collected. */
    private Map<String, Map<String, String>> flags() {
        return withPrefix("flag.kube-controller-manager.").isEmpty()
                ? Map.of()
                : Stream.of("etcd", "kube-controller-manager", "kube-scheduler")
                        .collect(Collectors.toMap(part -> part, part -> withPrefix("flag." + part + ".")));
    }

    private RecordFacts record() {
        return new RecordFacts(
                text("record.version"),
                all("record.drift").stream().map(HostFactsParser::drift).toList());
    }

    /** Sorted by check: collectors finish in any order, and a plan's digest must not depend on that. */
    private List<CheckFact> checks() {
        var facts = new ArrayList<CheckFact>();
        values.forEach((key, lines) -> {
            if (key.startsWith(CHECK)) {
                lines.stream()
                        .distinct()
                        .map(line -> List.of(line.split("\t", -1)))
                        .forEach(parts -> facts.add(new CheckFact(
                                key.substring(CHECK.length()) + "." + parts.get(0), parts.subList(1, parts.size()))));
            }
        });
        for (var check : HostChecks.ALL) {
            var report = all("report." + check.name());
            if (!report.isEmpty()) {
                facts.addAll(check.derived(report));
            }
        }
        return facts;
    }

    private static FileDrift drift(String line) {
        var parts = line.split("\\|", -1);
        return new FileDrift(FileDrift.Kind.valueOf(parts[0]), parts[1], parts[2], parts[3]);
    }

    private List<String> all(String key) {
        return values.getOrDefault(key, List.of());
    }

    private String text(String key) {
        return all(key).isEmpty() ? "" : all(key).get(0).strip();
    }

    private long number(String key) {
        var text = text(key);
        return text.isEmpty() ? 0 : Long.parseLong(text);
    }

    private boolean flag(String key) {
        return text(key).equals("true");
    }

    private Map<String, String> withPrefix(String prefix) {
        var map = new TreeMap<String, String>();
        values.forEach((key, list) -> {
            if (key.startsWith(prefix)) {
                var all = prefix.startsWith("flag.") ? list : list.subList(0, 1);
                map.put(
                        key.substring(prefix.length()),
                        String.join(ComponentFlags.THEN, all).strip());
            }
        });
        return map;
    }
}
