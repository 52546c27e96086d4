package dev.kubeone.steps.observe;

import dev.kubeone.model.facts.ComponentFacts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.facts.HostFacts.Machine;
import dev.kubeone.model.facts.HostFacts.Os;
import dev.kubeone.model.facts.HostFacts.Software;
import dev.kubeone.model.facts.RecordFacts;
import dev.kubeone.model.facts.RecordFacts.FileDrift;
import dev.kubeone.steps.check.Collected;
import dev.kubeone.steps.index.HostChecks;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the facts of a host from the lines of its observation. */
public final class HostFactsParser {
    private final Collected values;

    private HostFactsParser(Collected values) {
        this.values = values;
    }

    public static HostFacts parse(String host, String output, long askedMs, long answeredMs) {
        return parse(host, new Collected(output), askedMs, answeredMs);
    }

    /** @param askedMs, answeredMs the local time before and after the command, for comparison with the host's clock */
    static HostFacts parse(String host, Collected values, long askedMs, long answeredMs) {
        HostChecks.ALL.forEach(check -> check.interpret(values));
        var parser = new HostFactsParser(values);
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
                values.facts());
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

    private static FileDrift drift(String line) {
        var parts = line.split("\\|", -1);
        return new FileDrift(FileDrift.Kind.valueOf(parts[0]), parts[1], parts[2], parts[3]);
    }

    private List<String> all(String key) {
        return values.all(key);
    }

    private String text(String key) {
        return values.text(key);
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
        values.withPrefix(prefix).forEach((key, list) -> {
            var all = prefix.startsWith("flag.") ? list : list.subList(0, 1);
            map.put(key, String.join(ComponentFlags.THEN, all).strip());
        });
        return map;
    }
}
