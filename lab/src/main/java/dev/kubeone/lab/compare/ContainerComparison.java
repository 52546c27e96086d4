package dev.kubeone.lab.compare;

import java.util.List;
import java.util.stream.Stream;

/**
 * Finds what an upstream container defines and ours lacks. A missing flag or variable is reported by name. One with a
 * different value is reported with the upstream value, so that accepting it does not hide a later upstream change.
 */
record ContainerComparison(String place, Container upstream, Container ours) {
    /** Always reported with its value: each gate is a setting of its own. */
    private static final String FEATURE_GATES = "--feature-gates";

    Stream<Omission> omissions() {
        return Stream.of(
                        upstream.flags().entrySet().stream().flatMap(each -> flag(each.getKey(), each.getValue())),
                        upstream.variables().entrySet().stream()
                                .flatMap(each -> variable(each.getKey(), each.getValue())),
                        variableSources(),
                        upstream.mounts().entrySet().stream().flatMap(each -> mount(each.getKey(), each.getValue())))
                .flatMap(omissions -> omissions);
    }

    private Stream<Omission> flag(String name, List<String> values) {
        var ourValues = ours.flags().getOrDefault(name, List.of());
        if (ourValues.isEmpty() && !name.equals(FEATURE_GATES)) {
            return Stream.of(new Omission(place, "flag " + name, "upstream: " + String.join(" ", values)));
        }
        var detail = ourValues.isEmpty() ? "" : "ours: " + String.join(" ", ourValues);
        return values.stream()
                .filter(value -> ourValues.stream().noneMatch(ourValue -> same(value, ourValue)))
                .map(value -> new Omission(place, "flag " + name + "=" + value, detail));
    }

    private Stream<Omission> variable(String name, String value) {
        if (upstream.passesAsFlag(name)) {
            return Stream.empty();
        }
        var ourValue = ours.variables().get(name);
        if (ourValue == null) {
            return Stream.of(new Omission(place, "env " + name, "upstream: " + value));
        }
        return same(value, ourValue)
                ? Stream.empty()
                : Stream.of(new Omission(place, "env " + name + "=" + value, "ours: " + ourValue));
    }

    private Stream<Omission> variableSources() {
        return upstream.variableSources().stream()
                .filter(source -> !ours.variableSources().contains(source))
                .map(source -> new Omission(place, "envFrom " + source));
    }

    private Stream<Omission> mount(String path, Container.Mount theirs) {
        var what = "mount " + path;
        var our = ours.mountAt(path).orElse(null);
        if (our == null) {
            return Stream.of(
                    new Omission(place, what, theirs.hostPath().isEmpty() ? "" : "host: " + theirs.hostPath()));
        }
        var omissions = Stream.<Omission>builder();
        if (!theirs.hostPath().isEmpty() && !theirs.hostPath().equals(our.hostPath())) {
            var source = our.hostPath().isEmpty() ? "not a host path" : our.hostPath();
            omissions.add(new Omission(place, what + " from " + theirs.hostPath(), "ours: " + source));
        }
        if (!theirs.propagation().isEmpty() && !theirs.propagation().equals(our.propagation())) {
            omissions.add(new Omission(place, what + " " + theirs.propagation()));
        }
        if (our.readOnly() && !theirs.readOnly() && !theirs.hostPath().isEmpty()) {
            omissions.add(new Omission(place, what + " writable"));
        }
        return omissions.build();
    }

    /** A value that upstream reads from a Secret or a ConfigMap is not known, so any value of ours matches it. */
    private static boolean same(String theirs, String our) {
        return theirs.equals(our) || theirs.equals(Container.REFERENCE);
    }
}
