package dev.kubeone.manifests.yaml;

import java.util.Optional;

/** Finds the entry or item at a path, following aliases and merge keys. */
record TextSpanSearch(TextSpan root) {
    /** An entry and the mapping that contains it. */
    record Found(TextSpan map, TextSpan.Entry entry) {
        int index() {
            return map.entries.indexOf(entry);
        }
    }

    Optional<Found> entry(YamlPlace at) {
        return value(at.parent()).flatMap(map -> find(map.resolved(), at.key()));
    }

    /** Returns the value as written, which may be an alias. */
    Optional<TextSpan> value(YamlPlace at) {
        TextSpan spot = root;
        for (Object step : at.steps()) {
            Optional<TextSpan> next = step instanceof Integer index
                    ? item(spot.resolved(), index)
                    : find(spot.resolved(), (String) step)
                            .map(found -> found.entry().value());
            if (next.isEmpty()) {
                return next;
            }
            spot = next.get();
        }
        return Optional.of(spot);
    }

    private static Optional<TextSpan> item(TextSpan list, int index) {
        return index < list.items.size() ? Optional.of(list.items.get(index)) : Optional.empty();
    }

    private static Optional<Found> find(TextSpan map, String key) {
        TextSpan.Entry own = map.own(key);
        if (own != null) {
            return Optional.of(new Found(map, own));
        }
        TextSpan.Entry merge = map.own("<<");
        return merge == null ? Optional.empty() : merged(merge.value().resolved(), key);
    }

    private static Optional<Found> merged(TextSpan source, String key) {
        return source.items.isEmpty()
                ? find(source, key)
                : source.items.stream()
                        .map(item -> find(item.resolved(), key))
                        .flatMap(Optional::stream)
                        .findFirst();
    }
}
