package dev.kubeone.steps.observe;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.components.DnsCache;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.addons.objects.DefaultClasses;
import dev.kubeone.steps.addons.objects.ObjectSet;
import dev.kubeone.steps.dns.RestoreAddons;
import dev.kubeone.steps.helm.UninstallHelmReleases;
import dev.kubeone.steps.helm.UnmanagedValues;
import dev.kubeone.steps.kubeadm.KubeProxyDocument;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.secrets.CloudCredentials;
import dev.kubeone.steps.secrets.MachineCredentials;
import dev.kubeone.steps.secrets.ResolvedReferences;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.secrets.UserStrings;
import dev.kubeone.steps.services.ConfigureKubeProxy;
import dev.kubeone.steps.step.Reads;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Compares addon, component and credential objects with the objects in the cluster. */
public final class AddonDrift {
    /** Limits the size of the facts, which are stored in histories. */
    private static final int MOST = 20;

    private AddonDrift() {}

    /**
     * Adds the object differences and the objects to prune to the facts. Compares nothing if a reference cannot be
     * resolved, which blocks the plan.
     */
    public static ApiFacts observe(
            ClusterApi api, ApiFacts facts, ApiRequest request, Components components, Secrets secrets) {
        var references = ResolvedReferences.of(request.manifest(), request.files(), secrets);
        try {
            return references
                    .secrets()
                    .map(values -> compare(api, facts, request, components, values))
                    .orElse(facts);
        } catch (OperatorException e) {
            throw references.redacted(e);
        }
    }

    private static ApiFacts compare(
            ClusterApi api, ApiFacts facts, ApiRequest request, Components components, Secrets secrets) {
        var manifest = request.manifest();
        try (var reads = new Reads()) {
            var cloud = reads.start(() -> credentials(api, request, secrets));
            var machines = reads.start(() -> machineCredentials(api, request, secrets));
            var proxy = reads.start(
                    () -> api.kubeadmAddons().kubeProxyDifferences(KubeProxyDocument.withPodSubnet(manifest)));
            var kubeadms = reads.start(() -> missing(api, facts.version(), manifest));
            var lost = reads.start(() -> UnmanagedValues.lost(
                    api.releases(), manifest, request.files().named()));
            var compared = compareSets(api, facts, request, components, secrets);
            var drift = new TreeMap<>(compared.objectDrift());
            drift.put(CloudCredentials.ADDON, cloud.get());
            drift.put(MachineCredentials.ADDON, machines.get());
            drift.put(ConfigureKubeProxy.NAME, proxy.get());
            drift.put(RestoreAddons.NAME, kubeadms.get());
            drift.values().removeIf(List::isEmpty);
            return compared.withObjectDrift(drift).toBuilder()
                    .lostValues(lost.get())
                    .build();
        }
    }

    private static ApiFacts compareSets(
            ClusterApi api, ApiFacts facts, ApiRequest request, Components components, Secrets secrets) {
        var most = request.allDifferences() ? Integer.MAX_VALUE : MOST;
        var drift = new TreeMap<String, List<Difference>>();
        var cloud = Components.opensCloud(request.manifest(), request.files(), secrets);
        var manifest = DnsCache.isOnlyKept(request.manifest()) && !DnsCache.isDeployed(facts)
                ? DnsCache.without(request.manifest())
                : request.manifest();
        var wanted = components.opened(
                manifest, request.files(), new Components.Given(secrets, api::certificateAuthority, cloud));
        var sets = new TreeMap<String, List<KubeObject>>();
        facts.components().forEach(name -> sets.put(name, List.of()));
        DefaultClasses.besideCluster(wanted, api.objects()::defaultStorageClasses)
                .forEach(set -> sets.put(set.name(), set.objects()));
        var addons = request.manifest().addons();
        var deleteData = addons == null ? Set.<String>of() : Set.copyOf(addons.deleteData());
        var redactor = Components.redactor(request.manifest(), request.files(), secrets, cloud);
        var ofUser = redactor.andWords(UserStrings.in(ObjectSet.ofUser(wanted)));
        var comparison = UserStrings.hidden(
                ofUser,
                () -> api.sets().compare(sets, UninstallHelmReleases.removed(request.manifest(), facts), deleteData));
        comparison.differences().forEach((name, all) -> drift.put(name, first(all, most)));
        drift.replaceAll((name, differences) -> {
            var own = wanted.stream().anyMatch(set -> set.own() && set.name().equals(name));
            return differences.stream()
                    .map(each -> own ? HiddenValues.withoutValues(each, ofUser) : HiddenValues.redacted(each, redactor))
                    .toList();
        });
        return facts.withObjectDrift(drift).toBuilder()
                .leftovers(comparison.leftovers())
                .helmOwned(comparison.helmOwned())
                .refused(comparison.refused().stream()
                        .limit(most)
                        .map(each -> each.withReason(ofUser.redact(each.reason())))
                        .toList())
                .build();
    }

    /** A user-managed pod network may replace kube-proxy, in which case a missing kube-proxy is not drift. */
    private static List<Difference> missing(ClusterApi api, String version, KubeOneCluster manifest) {
        var network = manifest.clusterNetwork();
        var proxied = !network.kubeProxy().skipInstallation()
                && !network.cni().named().contains("external");
        return api.kubeadmAddons().differences(version).stream()
                .filter(each -> proxied
                        || Stream.of(ConfigureKubeProxy.NAME, "node-proxier").noneMatch(each.path()::endsWith))
                .toList();
    }

    private static List<Difference> first(List<Difference> all, int most) {
        return all.size() <= most
                ? all
                : Stream.concat(
                                all.stream().limit(most),
                                Stream.of(Difference.because((all.size() - most) + " more objects or fields differ")))
                        .toList();
    }

    /** Credentials are compared here so that nothing about them has to be stored. */
    private static List<Difference> credentials(ClusterApi api, ApiRequest request, Secrets secrets) {
        var references = CloudCredentials.references(request.manifest(), request.files());
        if (references.isEmpty()) {
            return List.of();
        }
        return compared(api, () -> CloudCredentials.objects(references, secrets));
    }

    private static List<Difference> machineCredentials(ClusterApi api, ApiRequest request, Secrets secrets) {
        var provider = MachineCredentials.ofProvider(request.manifest(), request.files());
        var registries = MachineCredentials.ofRegistries(request.manifest());
        return compared(api, () -> MachineCredentials.objects(provider, registries, secrets));
    }

    private static List<Difference> compared(ClusterApi api, Supplier<List<KubeObject>> objects) {
        try {
            return CloudCredentials.without(api.objects().differences(objects.get()));
        } catch (OperatorException e) {
            if (e.failure().kind() == FailureKind.CREDENTIALS) {
                // The step reports the same error when it runs, so the observation continues.
                return List.of(Difference.because(
                        "could not compare the secrets: " + e.failure().why()));
            }
            throw CloudCredentials.withoutValues(e);
        }
    }
}
