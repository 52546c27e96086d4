package dev.kubeone.steps.pages;

import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.apiserver.ControlPlaneFiles;
import dev.kubeone.steps.operation.reconcile.ReconcileOperation;
import dev.kubeone.steps.plan.ClusterView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;

/** Runs in a scratch copy that adds features.tracing, and reports the effect of enabling it on a running cluster. */
public final class AddedApiServerFeature implements Function<Path, Map<String, String>> {
    private static final Path MANIFEST = Path.of("../docs/examples/kubeone-minimal.yaml");

    @Override
    public Map<String, String> apply(Path sources) {
        var step = plan(view(features("features: {tracing: {enable: true}}")));
        return Map.of(
                "reason", step.reason(),
                "file", step.inputs().get("API_SERVER_FILE_0"),
                "path", step.inputs().get("API_SERVER_FILE_0__PATH"),
                "kubeadm", step.inputs().get("KUBEADM_CONFIG"),
                "observed", ControlPlaneFiles.paths().toString());
    }

    private static Features features(String block) {
        try {
            return ManifestReader.of(Files.readString(MANIFEST) + block + "\n")
                    .read()
                    .manifest()
                    .features();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ClusterView view(Features features) {
        return UpgradeExample.at("1.34.4")
                .to("1.34.4")
                .apiServer(Map.of("enable-admission-plugins", "NodeRestriction"), "")
                .wants(features)
                .wanted()
                .fixingAll();
    }

    private static PlannedStep plan(ClusterView view) {
        return new ReconcileOperation()
                .outline(view).stages().stream()
                        .flatMap(stage -> stage.lanes().stream())
                        .flatMap(lane -> lane.steps().stream())
                        .filter(step -> step.id().equals("cp-1/ConfigureApiServer"))
                        .findFirst()
                        .orElseThrow();
    }
}
