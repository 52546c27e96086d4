package dev.kubeone.steps.observe;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.steps.check.Collected;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.kubeadm.PodPatches;
import dev.kubeone.steps.pki.Pem;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives facts from the files and outputs that {@code host.sh} has passed. */
record NodeFiles(Collected host) {
    private static final String STATE = "/var/lib/kubeone/";
    private static final String KUBELET_FLAGS = "/var/lib/kubelet/kubeadm-flags.env";
    private static final String NODE = "system:node:";
    private static final Map<String, String> ARCHITECTURES = Map.of("x86_64", "amd64", "aarch64", "arm64");

    /** The states that "systemctl is-enabled" treats as enabled. */
    private static final Set<String> ENABLED =
            Set.of("enabled", "enabled-runtime", "static", "alias", "indirect", "generated", "transient");

    private static final Map<String, String> WHOLE = Map.of(
            "machine.machineId", "/etc/machine-id",
            "machine.bootId", "/proc/sys/kernel/random/boot_id",
            "cluster.owner", STATE + "cluster",
            "upgrade.unfinished", STATE + "upgrade-started",
            "upgrade.done", STATE + "upgraded",
            "record.version", STATE + "record/version");

    /** @param flags returns patterns for the names of the flags to record, by component */
    void read(Function<String, List<String>> flags) {
        WHOLE.forEach((key, path) -> host.raw(path).ifPresent(text -> host.put(key, text.replace('\n', ' '))));
        machine();
        units();
        membership();
        for (var part : List.of(
                ComponentFlags.ETCD,
                ComponentFlags.API_SERVER,
                ComponentFlags.CONTROLLER_MANAGER,
                ComponentFlags.SCHEDULER)) {
            if (host.raw(manifestOf(part)).isPresent()) {
                staticPod(part, flags.apply(part));
            }
        }
    }

    private void machine() {
        host.raw("uname")
                .map(text -> text.split(" ", -1))
                .filter(words -> words.length == 3)
                .ifPresent(words -> {
                    host.put("machine.hostname", words[0]);
                    host.put("machine.kernel", words[1]);
                    host.put("machine.architecture", ARCHITECTURES.getOrDefault(words[2], words[2]));
                });
        matches("/proc/meminfo", "^MemTotal: *(\\d+)")
                .forEach(kb -> host.put("machine.memoryMb", Long.parseLong(kb) / 1024));
        // The first line is a header.
        host.raw("/proc/swaps")
                .filter(text -> text.lines().count() > 1)
                .ifPresent(any -> host.put("machine.swap", true));
    }

    private void units() {
        for (var unit : host.raw("units").orElse("").split("\n\n", -1)) {
            var name = found(unit, "^Id=(.*)\\.service$").findFirst().orElse("");
            if (found(unit, "^ActiveState=(active|reloading)$").findAny().isPresent()) {
                host.put("software.active", name);
            }
            if (found(unit, "^UnitFileState=(.*)").anyMatch(ENABLED::contains)) {
                host.put("software.enabled", name);
            }
        }
    }

    private void membership() {
        // Users add comments around the certificate, and kubeadm does not copy them. Backups store this digest.
        host.raw("/etc/kubernetes/pki/ca.crt")
                .filter(text -> !text.isEmpty())
                .ifPresent(text -> host.put(
                        "cluster.caHash",
                        Sha256.hex(found(text, "(^-----BEGIN(?s:.*?)(?:^-----END.*\\n?|\\z))")
                                .collect(Collectors.joining()))));
        matches(KUBELET_FLAGS, "--cloud-provider=([^\" \\n]+)")
                .forEach(name -> host.put("cluster.cloudProvider", name));
        var user = Pem.subject(
                host.raw("/var/lib/kubelet/pki/kubelet-client-current.pem").orElse(""));
        if (user.startsWith(NODE) && host.text("cluster.kubeletConf").equals("true")) {
            var node = user.substring(NODE.length());
            var now = matches(KUBELET_FLAGS, "--hostname-override=([^\" \\n]+)")
                    .reduce(host.text("machine.hostname"), (earlier, later) -> later)
                    .toLowerCase(Locale.ROOT);
            host.put("cluster.nodeName", node);
            if (!now.equals(node)) {
                host.put("cluster.registersAs", now);
            }
        }
    }

    /** @param wanted patterns for the names of the flags that the manifest implies */
    private void staticPod(String part, List<String> wanted) {
        var path = manifestOf(part);
        host.put("cluster.staticPod", part);
        // The tag of the first image; a registry's port and a digest do not count.
        matches(path, "^ +(?:- )?image: *\"?[^ \"@\\n]*:v?([^:/\"@ \\n]+)(?:\"|@.*)?$")
                .findFirst()
                .ifPresent(version -> host.put("component." + part, version));
        if (part.equals(ComponentFlags.CONTROLLER_MANAGER)) {
            matches(path, "^ *- --cluster-cidr=(.*)").forEach(range -> host.put("cluster.podSubnet", range));
            matches(path, "^ *- --service-cluster-ip-range=(.*)")
                    .forEach(range -> host.put("cluster.serviceSubnet", range));
        }
        // Also the flags that an earlier manifest has set; see kubeadm/program-flags.sh.
        var names = Stream.concat(
                wanted.stream(),
                matches(STATE + "program-flags", "^" + part + " (.+)").map(Pattern::quote));
        matches(path, "^ +- ['\"]?--((?:" + names.collect(Collectors.joining("|")) + ")=.*)")
                .map(flag -> flag.replaceFirst("['\"]$", "").replace("''", "'").split("=", 2))
                .forEach(flag -> host.put("flag." + part + "." + flag[0], flag[1]));
        var settings = matches(path, "^ +" + Pattern.quote(PodPatches.ANNOTATION) + ": (.*)")
                .findFirst()
                .orElse("");
        // Another tool's variables stay until the pod is regenerated, which checks for lost settings.
        if (!settings.matches(".*(proxy|extraEnvs|patches)\\..*")
                && matches(STATE + "inherited", "^(env " + part + ") ")
                        .findAny()
                        .isEmpty()
                && matches(path, "(?i)^ +- name: (https?_proxy)$").findAny().isPresent()) {
            settings += (settings.isEmpty() ? "" : ",") + PodPatches.COPIED_PROXY;
        }
        if (!settings.isEmpty()) {
            host.put("flag." + part + "." + PodPatches.ANNOTATION, settings);
        }
    }

    private static String manifestOf(String part) {
        return "/etc/kubernetes/manifests/" + part + ".yaml";
    }

    private Stream<String> matches(String path, String pattern) {
        return found(host.raw(path).orElse(""), pattern);
    }

    /** The first group of each match. */
    private static Stream<String> found(String text, String pattern) {
        return Pattern.compile(pattern, Pattern.MULTILINE | Pattern.UNIX_LINES)
                .matcher(text)
                .results()
                .map(match -> match.group(1));
    }
}
