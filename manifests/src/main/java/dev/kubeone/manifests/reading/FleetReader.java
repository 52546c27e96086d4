package dev.kubeone.manifests.reading;

import dev.kubeone.catalog.limits.InputLimit;
import dev.kubeone.manifests.fields.FleetFields;
import dev.kubeone.manifests.schema.Diagnostics;
import dev.kubeone.manifests.schema.YamlPath;
import dev.kubeone.manifests.schema.YamlTree;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.fleet.Wave;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a fleet file and its manifests, and reports the problems of the file with their lines. */
public final class FleetReader {
    /** A rollout has one history, and Temporal limits its length. */
    private static final int MOST_CLUSTERS = InputLimit.FLEET_CLUSTERS.most();

    private final String file;
    private final Diagnostics diagnostics = new Diagnostics();
    private final Map<String, String> owners = new HashMap<>();

    /** @param file the name used in messages */
    public FleetReader(String file) {
        this.file = file;
    }

    /** Loads a cluster's manifest. */
    public interface Manifests {
        /**
         * Returns empty if the manifest is invalid, which the implementation reports.
         *
         * @throws OperatorException if a file cannot be read
         */
        Optional<KubeOneCluster> load(FleetFields.Member member);
    }

    /** The result is usable only if there are no {@link #problems}. */
    public FleetFields.Fleet read(String text, Manifests manifests) {
        var root = YamlTree.parse(text, diagnostics);
        if (root.isEmpty()) {
            return FleetFields.SHAPE.empty();
        }
        diagnostics.seen(YamlPath.ROOT, root.get());
        var fleet = FleetFields.SHAPE.read(root.get(), YamlPath.ROOT, diagnostics);
        requireSome("waves", fleet.waves());
        for (var w = 0; w < fleet.waves().size(); w++) {
            check(fleet.waves().get(w), "waves[" + w + "]", manifests);
        }
        if (fleet.waves().stream().mapToInt(wave -> wave.clusters().size()).sum() > MOST_CLUSTERS) {
            diagnostics.problem(
                    "waves", "the fleet has more than " + MOST_CLUSTERS + " clusters", "Split it into several fleets");
        }
        return fleet;
    }

    public List<ManifestProblem> problems() {
        return diagnostics.problems().stream()
                .map(found -> new ManifestProblem(
                        file, found.line(), found.column(), found.path(), found.message(), found.hint()))
                .toList();
    }

    private void check(Wave<FleetFields.Member> wave, String path, Manifests manifests) {
        if (!wave.name().isEmpty()) {
            claim("wave " + wave.name(), path + ".name");
        }
        requireSome(path + ".clusters", wave.clusters());
        for (var c = 0; c < wave.clusters().size(); c++) {
            var member = wave.clusters().get(c);
            var place = path + ".clusters[" + c + "].manifest";
            try {
                if (!member.manifest().isEmpty()) {
                    manifests.load(member).ifPresent(manifest -> check(manifest, place));
                }
            } catch (OperatorException unreadable) {
                var failure = unreadable.failure();
                diagnostics.problem(
                        place,
                        "could not " + failure.what() + (failure.where().isEmpty() ? "" : " " + failure.where()) + ": "
                                + failure.why(),
                        "");
            }
        }
    }

    /** A copied manifest that still has the original's hosts would change them twice, under two locks. */
    private void check(KubeOneCluster manifest, String place) {
        if (claim("cluster " + manifest.name(), place)) {
            for (var host : manifest.hosts()) {
                var via = (host.bastion().isEmpty() ? "" : " behind " + host.bastion())
                        + (manifest.site().isEmpty() ? "" : " at site " + manifest.site());
                if (!claim("host " + host.publicAddress() + ":" + host.sshPort() + via, place)) {
                    return;
                }
            }
        }
    }

    private boolean claim(String what, String place) {
        var earlier = owners.putIfAbsent(what, place);
        if (earlier != null) {
            diagnostics.problem(place, what + " is also in " + earlier, "");
        }
        return earlier == null;
    }

    private void requireSome(String path, List<?> items) {
        if (items.isEmpty() && !diagnostics.unread(path)) {
            diagnostics.problem(path, "must not be empty", "");
        }
    }
}
