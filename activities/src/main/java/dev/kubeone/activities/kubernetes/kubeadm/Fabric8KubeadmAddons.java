package dev.kubeone.activities.kubernetes.kubeadm;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.activities.kubernetes.api.ConflictRetry;
import dev.kubeone.activities.kubernetes.api.ParallelQueries;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.kubernetes.KubeadmAddons;
import dev.kubeone.steps.kubernetes.KubeadmObject;
import dev.kubeone.steps.render.Yaml;
import dev.kubeone.steps.step.Reads;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Gettable;
import io.fabric8.kubernetes.client.dsl.Nameable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks and configures the objects that kubeadm deploys. */
public record Fabric8KubeadmAddons(ApiCalls api) implements KubeadmAddons {
    private static final String CONFIGURATION = "ClusterConfiguration";

    @Override
    public List<Difference> differences(String version) {
        return api.call("check the objects managed by kubeadm", client -> {
            var system = ApiNames.SYSTEM;
            var deployments = client.apps().deployments().inNamespace(system);
            var daemonSets = client.apps().daemonSets().inNamespace(system);
            var configMaps = client.configMaps().inNamespace(system);
            try (var reads = new Reads()) {
                var rights = reads.start(() -> missingRights(client, version));
                var dns = reads.start(() -> DnsService.differences(client));
                var kubeadms = reads.start(
                        () -> Stream.of(missing(configMaps, "kubeadm-config"), missing(configMaps, "kubelet-config"))
                                .flatMap(Optional::stream));
                var whole = Stream.of(missing(deployments, "coredns"), missing(daemonSets, KubeProxySettings.NAME))
                        .flatMap(Optional::stream)
                        .toList();
                var configuration = Stream.of("coredns", KubeProxySettings.NAME)
                        .filter(name -> !whole.contains(name))
                        .flatMap(name -> missing(configMaps, name).stream())
                        .map(name -> "ConfigMap " + name);
                var info = missing(client.configMaps().inNamespace("kube-public"), "cluster-info");
                var missing = Stream.of(whole.stream(), configuration, kubeadms.get(), rights.get(), info.stream())
                        .flatMap(names -> names)
                        .map(Difference::missing);
                return Stream.concat(missing, dns.get().stream()).toList();
            }
        });
    }

    private static Stream<String> missingRights(KubernetesClient client, String version) {
        return ParallelQueries.map(
                        KubeadmObject.of(version),
                        object -> missing(among(client, object.kind()), object.name())
                                .map(name -> object.path()))
                .stream()
                .flatMap(Optional::stream);
    }

    private static Nameable<? extends Gettable<?>> among(KubernetesClient client, KubeadmObject.Kind kind) {
        var system = ApiNames.SYSTEM;
        return switch (kind) {
            case ClusterRoleBinding -> client.rbac().clusterRoleBindings();
            case ClusterRole -> client.rbac().clusterRoles();
            case RoleBinding -> client.rbac().roleBindings().inNamespace(system);
            case Role -> client.rbac().roles().inNamespace(system);
            case ServiceAccount -> client.serviceAccounts().inNamespace(system);
        };
    }

    private static Optional<String> missing(Nameable<? extends Gettable<?>> among, String name) {
        return among.withName(name).get() == null ? Optional.of(name) : Optional.empty();
    }

    @Override
    public List<Difference> kubeProxyDifferences(Map<String, Object> wanted) {
        return api.call("check kube-proxy", client -> new KubeProxySettings(client).differences(wanted));
    }

    @Override
    public boolean configureKubeProxy(Map<String, Object> wanted, List<String> removed) {
        return api.call("configure kube-proxy", client -> new KubeProxySettings(client).bring(wanted, removed));
    }

    @Override
    public void storeKubeProxySettings(Map<String, Object> settings) {
        api.call(
                "configure kube-proxy",
                client -> ConflictRetry.change(() -> new KubeProxySettings(client).store(settings, List.of())));
    }

    @Override
    public void removeServerNames(List<String> names) {
        api.call(
                "update kubeadm's configuration",
                client -> ConflictRetry.change(() -> removeServerNames(client, names)));
    }

    static boolean removeServerNames(KubernetesClient client, List<String> names) {
        var map = client.configMaps()
                .inNamespace(ApiNames.SYSTEM)
                .withName("kubeadm-config")
                .get();
        var text = map == null ? null : map.getData().get(CONFIGURATION);
        if (map == null || text == null) {
            return false;
        }
        var tree = Yaml.read(text);
        if (tree.at("/apiServer/certSANs") instanceof ArrayNode all) {
            all.removeIf(name -> names.contains(name.asText()));
            map.getData().put(CONFIGURATION, client.getKubernetesSerialization().asYaml(tree));
            client.resource(map).update();
        }
        return true;
    }

    @Override
    public Map<String, String> changedByOthers() {
        return api.call("check CoreDNS and kube-proxy", client -> {
            var apps = client.apps();
            var serialization = client.getKubernetesSerialization();
            var changed = new TreeMap<String, String>();
            for (var object : new HasMetadata[] {
                apps.deployments()
                        .inNamespace(ApiNames.SYSTEM)
                        .withName("coredns")
                        .get(),
                apps.daemonSets()
                        .inNamespace(ApiNames.SYSTEM)
                        .withName(KubeProxySettings.NAME)
                        .get()
            }) {
                if (object != null) {
                    UnmanagedFields.of(object, serialization.convertValue(object, ObjectNode.class))
                            .ifPresent(
                                    fields -> changed.put(object.getMetadata().getName(), fields.toString()));
                }
            }
            return changed;
        });
    }
}
