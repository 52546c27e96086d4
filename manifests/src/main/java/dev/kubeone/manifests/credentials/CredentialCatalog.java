package dev.kubeone.manifests.credentials;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.catalog.resources.Resource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The credential requirements of each provider, keyed by the provider's name in the manifest. */
public final class CredentialCatalog {
    private static final CredentialCatalog BUNDLED = read();

    private final Map<String, ProviderNeeds> providers;

    private CredentialCatalog(Map<String, ProviderNeeds> providers) {
        this.providers = Collections.unmodifiableMap(new TreeMap<>(providers));
    }

    /** The catalog bundled with this build. */
    public static CredentialCatalog bundled() {
        return BUNDLED;
    }

    public Set<String> providers() {
        return providers.keySet();
    }

    public Optional<ProviderNeeds> needs(String provider) {
        return Optional.ofNullable(providers.get(provider));
    }

    /** All valid keys of a credentials file, across all providers and roles. */
    public Set<String> names() {
        Set<String> names = new TreeSet<>(CredentialsMerge.NAMES);
        providers.values().stream()
                .flatMap(needs -> Stream.concat(
                        Stream.concat(needs.required().stream(), needs.optional().stream()),
                        needs.oneOf().stream().flatMap(List::stream)))
                .flatMap(name -> Stream.of(name.split("\\|")))
                .flatMap(CredentialSources::forEveryRole)
                .forEach(names::add);
        providers.values().forEach(needs -> names.removeAll(needs.environmentOnly()));
        return names;
    }

    private static CredentialCatalog read() {
        return new CredentialCatalog(new Resource(CredentialCatalog.class, "providers.yaml")
                .read(text -> new YAMLMapper().readValue(text, new TypeReference<Map<String, ProviderNeeds>>() {})));
    }
}
