package dev.kubeone.sealing;

import java.util.List;

/**
 * The options {@code clusters}, {@code hosts} and {@code references} of an allowed signer.
 *
 * @param clusters name patterns; empty for a signer without limits
 * @param hosts networks, addresses, names, {@code *.DOMAIN} or {@code *}
 * @param references {@code env:NAME}, {@code env:PREFIX*} or {@code file:/PATH}
 */
public record SignerLimits(List<String> clusters, List<String> hosts, List<String> references) {
    static final SignerLimits NONE = new SignerLimits(List.of(), List.of(), List.of());

    public SignerLimits {
        clusters = List.copyOf(clusters);
        hosts = List.copyOf(hosts);
        references = List.copyOf(references);
    }

    /** @throws IllegalArgumentException if the option is unknown or an item is invalid */
    SignerLimits with(String option, String value) {
        return switch (option) {
            case "clusters" ->
                new SignerLimits(items(value, "[a-z0-9.*?-]+", "a name pattern such as dev-*"), hosts, references);
            case "hosts" ->
                new SignerLimits(
                        clusters,
                        items(
                                value,
                                "\\*|(\\*\\.)?[a-z0-9.-]+|[0-9a-f.:]+(/\\d{1,3})?",
                                "a network such as 10.1.0.0/16, an address, a name or *.DOMAIN"),
                        references);
            case "references" ->
                new SignerLimits(
                        clusters,
                        hosts,
                        items(
                                value,
                                "env:(\\w+|\\w*\\*)|file:/[^*]*",
                                "env:NAME, env:PREFIX*, file:/FILE or file:/DIRECTORY"));
            default -> throw new IllegalArgumentException("option " + option + " is not supported");
        };
    }

    /** A name is permitted only if it is valid, because it becomes part of paths and IDs. */
    public boolean permits(String cluster) {
        return cluster.matches("[a-z0-9][a-z0-9.-]{0,252}")
                && clusters.stream().anyMatch(pattern -> AllowedSigner.matches(pattern, cluster));
    }

    private static List<String> items(String value, String form, String expected) {
        var items = List.of(value.strip().split("\\s*,\\s*", -1));
        items.stream().filter(item -> !item.matches(form)).findFirst().ifPresent(item -> {
            throw new IllegalArgumentException("\"" + item + "\" is not " + expected);
        });
        return items;
    }
}
