package dev.kubeone.workflows.contract;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.RunKind;
import java.util.List;
import java.util.stream.Collectors;

/** The summary and details of a run in the Web UI. */
public final class RunSummary {
    // The server rejects summaries over 200 bytes. A cluster name has at most 63 characters.
    private static final int LONGEST_NAME = 63;

    private RunSummary() {}

    /** Returns a line such as "Install prod 1.34.4 on 3 control planes, 1 worker". */
    public static String line(RunKind kind, RunRequest request) {
        var manifest = request.manifest();
        var name = manifest.name();
        var shown = name.length() > LONGEST_NAME ? name.substring(0, LONGEST_NAME) : name;
        var title = request.planOnly() ? kind.names().planTitle() : kind.names().title();
        return title.formatted(shown, manifest.versions().kubernetes()) + " on "
                + count(manifest.controlPlane().hosts().size(), "control plane") + ", "
                + count(manifest.staticWorkers().hosts().size(), "worker");
    }

    /** The details of a run, in Markdown. */
    public static String details(RunRequest request) {
        var manifest = request.manifest();
        return "- Requested by " + request.requestedBy() + "\n"
                + "- Control planes: " + names(manifest.controlPlane().hosts()) + "\n"
                + "- Workers: " + names(manifest.staticWorkers().hosts()) + "\n"
                + "- API endpoint: `" + manifest.controlPlaneEndpoint() + "`";
    }

    private static String count(int number, String what) {
        return number + " " + what + (number == 1 ? "" : "s");
    }

    private static String names(List<HostConfig> hosts) {
        return hosts.isEmpty()
                ? "none"
                : hosts.stream().limit(100).map(HostConfig::displayName).collect(Collectors.joining(", "));
    }
}
