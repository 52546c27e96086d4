package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.fleet.ClusterProgress;
import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.model.plan.Count;
import dev.kubeone.workflows.contract.Names;
import java.util.Locale;

/** Shows a rollout in the Web UI: one list for each wave, with links to the runs. The Web UI puts no space between table cells. */
final class FleetDetails {
    private static final int DETAIL_LENGTH = DetailsText.MOST_TEXT;

    private FleetDetails() {}

    static String of(RolloutStatus status, String requestedBy, String namespace) {
        var text = new StringBuilder(
                "**" + status.state().name().toLowerCase(Locale.ROOT).replace('_', ' ') + "**");
        if (!status.waitingFor().isEmpty()) {
            text.append(": waiting for ").append(Markdown.text(status.waitingFor(), DETAIL_LENGTH));
        }
        var done = status.clusters().stream()
                .filter(cluster -> cluster.state() == ClusterProgress.State.DONE)
                .count();
        text.append("\n\n" + done + " of " + Count.of(status.clusters().size(), "cluster") + " done · requested by "
                + Markdown.text(requestedBy, DETAIL_LENGTH) + "\n");
        status.commands().forEach(command -> text.append("\n- `" + command + "`"));
        for (var wave : status.waves()) {
            text.append("\n\n### Wave ")
                    .append(Markdown.text(wave.name(), DETAIL_LENGTH))
                    .append("\n");
            wave.clusters().forEach(cluster -> text.append(item(cluster, namespace)));
        }
        return text + "\n\n" + DetailsText.END;
    }

    private static String item(ClusterProgress cluster, String namespace) {
        var name = Markdown.text(cluster.cluster(), DETAIL_LENGTH);
        var run = "/namespaces/" + namespace + "/workflows/"
                + Names.clusterWorkflow(cluster.cluster()).replace("/", "%2F") + "/" + cluster.runId()
                + Names.DETAILS_TAB;
        return "\n- " + (cluster.runId().isEmpty() ? name : "[" + name + "](" + run + ")")
                + (cluster.site().isEmpty() ? "" : " at " + Markdown.text(cluster.site(), DETAIL_LENGTH))
                + ": " + cluster.state().word()
                + (cluster.detail().isEmpty() ? "" : ", " + Markdown.text(cluster.detail(), DETAIL_LENGTH));
    }
}
