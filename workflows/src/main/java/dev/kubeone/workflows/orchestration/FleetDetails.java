package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.fleet.ClusterProgress;
import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.workflows.contract.Names;
import java.util.Locale;

/** Shows a rollout in the Web UI: one list for each wave, with links to the runs. The Web UI puts no space between table cells. */
final class FleetDetails {
    private static final int DETAIL_LENGTH = 200;

    private FleetDetails() {}

    static String of(RolloutStatus status, String namespace) {
        var text = new StringBuilder(
                "**" + status.state().name().toLowerCase(Locale.ROOT).replace('_', ' ') + "**");
        if (!status.waitingFor().isEmpty()) {
            text.append(": waiting for ").append(Markdown.text(status.waitingFor(), DETAIL_LENGTH));
        }
        for (var wave : status.waves()) {
            text.append("\n\n### Wave ")
                    .append(Markdown.text(wave.name(), DETAIL_LENGTH))
                    .append("\n");
            wave.clusters().forEach(cluster -> text.append(item(cluster, namespace)));
        }
        return text.toString();
    }

    private static String item(ClusterProgress cluster, String namespace) {
        var name = Markdown.text(cluster.cluster(), DETAIL_LENGTH);
        var run = "/namespaces/" + namespace + "/workflows/"
                + Names.clusterWorkflow(cluster.cluster()).replace("/", "%2F") + "/" + cluster.runId();
        return "\n- " + (cluster.runId().isEmpty() ? name : "[" + name + "](" + run + ")")
                + (cluster.site().isEmpty() ? "" : " at " + Markdown.text(cluster.site(), DETAIL_LENGTH))
                + ": " + cluster.state().word()
                + (cluster.detail().isEmpty() ? "" : ", " + Markdown.text(cluster.detail(), DETAIL_LENGTH));
    }
}
