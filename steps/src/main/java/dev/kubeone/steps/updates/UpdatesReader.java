package dev.kubeone.steps.updates;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.runtime.ContainerdVersion;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Parallel;
import dev.kubeone.steps.step.ScriptReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Queries the package managers of hosts for available updates. */
public record UpdatesReader(Hosts hosts) {
    public static final Script SCRIPT = Script.file("updates/list-updates.sh").knowing("updates");

    private static final Duration LIMIT = Duration.ofSeconds(200);
    private static final int MOST_AT_ONCE = 50;

    /** A repository chooses the names and versions, and they become arguments of commands. */
    private static final Pattern LINE = Pattern.compile("update (\\w[\\w.+:-]*) ([\\w.+:~^-]+) (\\w[\\w.+:~^-]*)");

    private static final Pattern OMITTED = Pattern.compile("omitted (\\d[\\w.+:~^-]*)");

    private static final Pattern KEPT_BACK = Pattern.compile("(?m)^kept-back (\\S+) (security|other)$");

    private static final String WHAT = "list the updates";

    private record Listing(
            String host,
            List<HostUpdates.Update> updates,
            List<String> omitted,
            List<HostUpdates.KeptBack> keptBack,
            Optional<Problem> problem) {}

    /** Omits hosts that guards report, and those without a package manager. */
    public HostUpdates read(ClusterView view, List<HostView> selected, boolean securityOnly) {
        var asked = selected.stream()
                .filter(host -> host.observed()
                        && host.supported()
                        && host.family().packages().isPresent())
                .toList();
        var available = new HashMap<String, List<HostUpdates.Update>>();
        var omitted = new HashMap<String, List<String>>();
        var keptBack = new HashMap<String, List<HostUpdates.KeptBack>>();
        var unknown = new HashMap<String, Problem>();
        try {
            for (var listing : Parallel.map(MOST_AT_ONCE, asked, host -> list(view, host, securityOnly))) {
                available.put(listing.host(), listing.updates());
                omitted.put(listing.host(), listing.omitted());
                keptBack.put(listing.host(), listing.keptBack());
                listing.problem().ifPresent(problem -> unknown.put(listing.host(), problem));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HostException(HostException.Kind.UNREACHABLE, "", "listing updates was interrupted", "retry", e);
        }
        return new HostUpdates(available, omitted, keptBack, unknown);
    }

    private Listing list(ClusterView view, HostView host, boolean securityOnly) {
        var line = ContainerdVersion.lineToPatch(view, host).orElse("");
        var command = new Command(
                "list-updates",
                SCRIPT.text(),
                Map.of("SECURITY_ONLY", String.valueOf(securityOnly), "CONTAINERD_LINE", line),
                LIMIT);
        try {
            var result = hosts.session(HostAddresses.of(host.config())).run(command);
            if (result.succeeded()) {
                return parsed(host.name(), result.stdout());
            }
            var failure = ScriptReport.failure(WHAT, host.name(), result);
            return unknown(host.name(), failure.why(), failure.next());
        } catch (HostException e) {
            return unknown(host.name(), HostFailures.of(WHAT, e).why(), Problem.RETRY);
        }
    }

    private static Listing parsed(String host, String output) {
        var updates = new ArrayList<HostUpdates.Update>();
        for (var line :
                output.lines().filter(each -> each.startsWith("update ")).toList()) {
            var parts = LINE.matcher(line);
            if (!parts.matches()) {
                return unknown(host, "unexpected output: " + line, "hold that package on the host");
            }
            updates.add(new HostUpdates.Update(parts.group(1), parts.group(2), parts.group(3)));
        }
        var omitted = output.lines()
                .map(OMITTED::matcher)
                .filter(Matcher::matches)
                .map(parts -> parts.group(1))
                .toList();
        var keptBack = KEPT_BACK
                .matcher(output)
                .results()
                .map(parts ->
                        new HostUpdates.KeptBack(parts.group(1), parts.group(2).equals("security")))
                .toList();
        return new Listing(host, List.copyOf(updates), omitted, keptBack, Optional.empty());
    }

    private static Listing unknown(String host, String why, String next) {
        return new Listing(host, List.of(), List.of(), List.of(), Problem.of("could not " + WHAT + ": " + why, next));
    }
}
