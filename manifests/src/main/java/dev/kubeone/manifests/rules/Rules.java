package dev.kubeone.manifests.rules;

import java.util.List;
import java.util.stream.Stream;

/** The list of all cross-field validation rules. */
public final class Rules {
    private static final List<Rule> ALL = Stream.of(
                    VersionRules.ALL,
                    HostRules.ALL,
                    NodeRules.ALL,
                    ProviderRules.ALL,
                    MachineRules.ALL,
                    SubnetRules.ALL,
                    EndpointRules.ALL,
                    PodNetworkRules.ALL,
                    RegistryRules.ALL,
                    FeatureRules.ALL,
                    AddonRules.ALL,
                    ComponentRules.ALL,
                    NodeFileRules.ALL,
                    HookRules.ALL)
            .flatMap(List::stream)
            .toList();

    private Rules() {}

    public static List<Rule> all() {
        return ALL;
    }
}
