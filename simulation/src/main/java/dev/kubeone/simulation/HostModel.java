package dev.kubeone.simulation;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.simulation.SimulatedHost.Identity;
import dev.kubeone.steps.balancer.BalancerFiles;
import dev.kubeone.steps.kubeadm.KubeletSettings;
import dev.kubeone.steps.os.HostFiles;
import dev.kubeone.steps.pki.TrustedCertificates;
import dev.kubeone.steps.proxy.HostProxy;
import dev.kubeone.steps.runtime.ContainerdConfig;
import dev.kubeone.steps.runtime.InstallContainerd;
import dev.kubeone.steps.upkeep.UpkeepFiles;
import dev.kubeone.steps.watchdog.ConfigureWatchdog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The state of a simulated host: a bare machine plus the effects of its finished jobs. */
final class HostModel {
    private static final OsCatalog CATALOG = OsCatalog.shipped();
    private static final List<String> CONTROL_PLANE_PODS =
            List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

    private final Identity identity;
    private final Map<String, String> files = new TreeMap<>();
    private final Map<String, String> customFiles = new TreeMap<>();
    private final Map<String, String> sysctl = new TreeMap<>();
    private final TreeSet<String> modules = new TreeSet<>();
    private final TreeSet<String> held = new TreeSet<>();

    /** The running services, and the ID of the proxy settings with which each has started. */
    private final Map<String, String> active = new TreeMap<>();

    private final TreeSet<String> enabled = new TreeSet<>();
    private final BundleStock stock = new BundleStock();
    private boolean swap = true;
    private String containerd = "";
    private String kubelet = "";
    private String kubeadm = "";
    private String controlPlane = "";
    private String unfinished = "";
    private String owner = "";
    private String proxy = HostProxy.NONE;
    private String recorded = "";
    private String movedTo = "";
    private @Nullable Membership membership;
    private boolean awaitsCloud;
    private boolean halfMade;

    /**
     * A host's membership in a cluster.
     *
     * @param sinceMs the join time in epoch milliseconds
     */
    record Membership(String cluster, KubeadmDocuments config, long sinceMs) {}

    private HostModel(Identity identity) {
        this.identity = identity;
    }

    /** @param entries in order of completion */
    static HostModel of(Identity identity, List<LedgerEntry> entries, long nowMs) {
        var model = new HostModel(identity);
        entries.stream().filter(entry -> entry.over(nowMs)).forEach(entry -> {
            if (entry.exitCode() == 0) {
                JobModel.of(entry.name()).effect().accept(model, entry);
            } else {
                model.failed(entry);
            }
        });
        return model;
    }

    /** The state for equality checks, without the join time. */
    List<Object> state() {
        return List.of(
                files,
                customFiles,
                stock,
                sysctl,
                modules,
                held,
                active,
                enabled,
                swap,
                containerd,
                kubelet,
                kubeadm,
                controlPlane,
                unfinished,
                owner,
                recorded,
                Optional.ofNullable(membership).map(Membership::cluster),
                halfMade);
    }

    void prepareOs(LedgerEntry entry) {
        swap = false;
        if (owner.isEmpty()) {
            owner = entry.variable("CLUSTER");
        }
        entry.variable("MODULES_CONF")
                .lines()
                .filter(line -> line.matches("[a-z].*"))
                .forEach(modules::add);
        entry.variable("SYSCTL_CONF")
                .lines()
                .filter(line -> line.matches("[a-z].*=.*"))
                .forEach(line -> {
                    var pair = line.split("=", 2);
                    sysctl.put(pair[0].strip(), pair[1].strip());
                });
        file(HostFiles.MODULES, entry.variable("MODULES_CONF"));
        file(HostFiles.SYSCTL, entry.variable("SYSCTL_CONF"));
        file(HostFiles.JOURNALD, entry.variable("JOURNALD_CONF"));
        file(HostProxy.PATH, entry.variable("PROXY_ENV"));
        proxy = entry.variable("PROXY_ENV")
                .lines()
                .filter(line -> line.startsWith(HostProxy.ID + "="))
                .map(line -> line.substring(line.indexOf('=') + 1))
                .findFirst()
                .orElse(HostProxy.NONE);
    }

    void restartWithProxy(LedgerEntry entry) {
        active.replaceAll((unit, before) -> proxy);
    }

    void configureRepositories(LedgerEntry entry) {
        var repositories = CATALOG.families().stream()
                .filter(family -> family.name().equals(entry.variable("FAMILY")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no OS family " + entry.variable("FAMILY")))
                .packages()
                .orElseThrow()
                .repositories();
        file(repositories.kubernetes().path(), entry.variable("KUBERNETES_LIST"));
        file(repositories.containerd().path(), entry.variable("CONTAINERD_LIST"));
    }

    void installUpdates(LedgerEntry entry) {
        for (var update : entry.variable("UPDATES").split(" ", -1)) {
            if (update.startsWith("containerd.io=")) {
                containerd = update.substring(update.indexOf('=') + 1);
            }
        }
    }

    void installContainerd(LedgerEntry entry) {
        var wanted = entry.variable("CONTAINERD_VERSION");
        containerd = wanted.matches("\\d+\\.\\d+") ? wanted + ".1" : wanted;
        held.add("containerd.io");
        active.putIfAbsent("containerd", proxy);
        enabled.add("containerd");
        file(ContainerdConfig.PATH, entry.variable("CONTAINERD_CONFIG"));
        var n = 0;
        for (var registry : entry.variable("REGISTRIES").split(" ")) {
            if (!registry.isEmpty()) {
                file(InstallContainerd.registryFile(registry), entry.variable("REGISTRY_" + n++));
            }
        }
    }

    void trustCertificates(LedgerEntry entry) {
        file(TrustedCertificates.PATH, entry.variable("CA_BUNDLE"));
    }

    void configureBalancer(LedgerEntry entry) {
        file(BalancerFiles.HAPROXY, entry.variable("HAPROXY_CONFIG"));
        file(BalancerFiles.KEEPALIVED, entry.variable("KEEPALIVED_CONFIG"));
        file(BalancerFiles.HAPROXY_UNIT, entry.variable("HAPROXY_SERVICE"));
        file(BalancerFiles.KEEPALIVED_UNIT, entry.variable("KEEPALIVED_SERVICE"));
    }

    void configureWatchdog(LedgerEntry entry) {
        file(ConfigureWatchdog.SCRIPT, entry.variable("WATCHDOG_SCRIPT"));
        file(ConfigureWatchdog.UNIT, entry.variable("WATCHDOG_SERVICE"));
    }

    void configureUpkeep(LedgerEntry entry) {
        new UpkeepFiles(
                        entry.variable("SNAPSHOT_SCRIPT"),
                        entry.variable("RENEWAL_SCRIPT"),
                        entry.variable("UPKEEP_SERVICE"),
                        entry.variable("UPKEEP_TIMER"))
                .byPath()
                .forEach(this::file);
    }

    void writeFiles(LedgerEntry entry) {
        for (var n = 0; entry.environment().containsKey("CUSTOM_FILE_" + n + "__PATH"); n++) {
            customFiles.put(entry.variable("CUSTOM_FILE_" + n + "__PATH"), entry.variable("CUSTOM_FILE_" + n + "__ID"));
        }
    }

    void removeFiles(LedgerEntry entry) {
        customFiles.keySet().removeAll(List.of(entry.variable("OBSOLETE_FILES").split(" ")));
    }

    /** The IDs of the manifest's files, by path. */
    Map<String, String> customFiles() {
        return customFiles;
    }

    BundleStock stock() {
        return stock;
    }

    void moveKubeconfigs(LedgerEntry entry) {
        movedTo = entry.variable("SERVER");
    }

    /** Returns the server in the host's kubeconfigs. */
    String server(Membership joined) {
        return movedTo.isEmpty() ? "https://" + joined.config().endpoint() : movedTo;
    }

    void configureKubelet(LedgerEntry entry) {
        file(KubeletSettings.DEFAULTS_PATH, entry.environment().getOrDefault("KUBELET_DEFAULTS", ""));
        file(KubeletSettings.PATH, entry.variable("KUBELET_SETTINGS"));
        awaitsCloud |= entry.environment().containsKey("CLOUD_PROVIDER");
    }

    void installKubernetes(LedgerEntry entry) {
        kubelet = version(entry);
        kubeadm = version(entry);
        enabled.add("kubelet");
        if (!entry.variable("VARIANT").equals("binaries")) {
            held.addAll(List.of("kubelet", "kubeadm", "kubectl", "kubernetes-cni", "cri-tools"));
        }
    }

    void restorePackages(LedgerEntry entry) {
        var programs = List.of(entry.variable("PACKAGES").split(" "));
        kubelet = programs.contains("kubelet") ? version(entry) : kubelet;
        kubeadm = programs.contains("kubeadm") ? version(entry) : kubeadm;
    }

    void upgradeKubeadm(LedgerEntry entry) {
        kubeadm = version(entry);
    }

    void recordFiles(LedgerEntry entry) {
        recorded = version(entry);
    }

    /** The version of the recorded Kubernetes files, or "". */
    String recorded() {
        return recorded;
    }

    void upgradeControlPlane(LedgerEntry entry) {
        recorded = "";
        if (controlPlane()) {
            controlPlane = version(entry);
            unfinished = "";
        }
    }

    void upgradeKubelet(LedgerEntry entry) {
        kubelet = version(entry);
    }

    private static String version(LedgerEntry entry) {
        return entry.variable("KUBERNETES_VERSION");
    }

    /** The effect of kubeadm init and of kubeadm join. */
    void join(LedgerEntry entry) {
        if (membership == null) {
            var config = KubeadmDocuments.of(entry.environment());
            awaitsCloud = config.awaitsCloud();
            movedTo = "";
            membership = new Membership(entry.scope(), config, entry.endsAtMs());
        }
        halfMade = false;
        controlPlane = controlPlane() ? kubeadm : "";
        active.putIfAbsent("kubelet", proxy);
    }

    /** Removes all cluster state, and the binaries if requested. */
    void resetNode(LedgerEntry entry) {
        membership = null;
        halfMade = false;
        controlPlane = "";
        unfinished = "";
        recorded = "";
        active.remove("kubelet");
    }

    void reset(LedgerEntry entry) {
        var repositories = CATALOG.families().stream()
                .flatMap(family -> family.packages().stream())
                .flatMap(packages -> packages.repositories().paths())
                .toList();
        resetNode(entry);
        customFiles.clear();
        stock.clear();
        owner = "";
        enabled.clear();
        active.clear();
        if (entry.variable("BINARIES").equals("remove")) {
            files.clear();
            held.clear();
            containerd = "";
            kubelet = "";
            kubeadm = "";
        } else {
            files.keySet().retainAll(repositories);
        }
    }

    /** An interrupted kubeadm leaves partial state. */
    private void failed(LedgerEntry entry) {
        if (entry.environment().containsKey("KUBEADM_CONFIG") && membership == null) {
            halfMade = true;
        }
        if (entry.name().startsWith("KubeadmUpgrade") && controlPlane() && !controlPlane.equals(version(entry))) {
            unfinished = version(entry);
        }
    }

    void recordOwnership(LedgerEntry entry) {
        owner = entry.variable("CLUSTER");
    }

    void recordCompletion(LedgerEntry entry) {
        files.put(
                entry.environment().getOrDefault("FILE", ""),
                Sha256.hex(entry.environment().getOrDefault("MARKER", "")));
    }

    /** Empty content removes the file. */
    private void file(String path, String content) {
        if (content.isEmpty()) {
            files.remove(path);
        } else {
            files.put(path, Sha256.hex(content));
        }
    }

    /** A host without a name is named after its address. */
    String hostname() {
        var name = identity.name();
        return name.matches("[0-9a-fA-F.:]+") ? "host-" + name.replaceAll("[.:]+", "-") : name;
    }

    boolean swap() {
        return swap;
    }

    Set<String> modules() {
        return modules;
    }

    String sysctl(String name) {
        return sysctl.getOrDefault(name, "0");
    }

    Map<String, String> files() {
        return files;
    }

    Set<String> held() {
        return held;
    }

    Map<String, String> active() {
        return active;
    }

    Set<String> enabled() {
        return enabled;
    }

    String containerd() {
        return containerd;
    }

    /** Version of kubelet and kubectl, or "". */
    String kubelet() {
        return kubelet;
    }

    /** Version of kubeadm, or "". */
    String kubeadm() {
        return kubeadm;
    }

    /** Version of the control plane components, or "". */
    String controlPlaneVersion() {
        return controlPlane;
    }

    /** The target version of an interrupted upgrade, or "". */
    String unfinished() {
        return unfinished;
    }

    String owner() {
        return owner;
    }

    /** Whether the kubelet uses an external cloud provider. */
    boolean awaitsCloud() {
        return membership != null && awaitsCloud;
    }

    Optional<Membership> membership() {
        return Optional.ofNullable(membership);
    }

    boolean halfMade() {
        return halfMade;
    }

    boolean controlPlane() {
        return membership != null && membership.config().controlPlane();
    }

    List<String> staticPods() {
        return controlPlane() ? CONTROL_PLANE_PODS : List.of();
    }
}
