package dev.kubeone.lab;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.planner.Planner;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.orchestration.Workflows;
import dev.kubeone.workflows.trust.WorkflowTypes;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Reports which parts of each run kind a build contains. {@code AddingAnOperationTest} applies it to the product and to
 * scratch copies.
 */
public final class OperationParts implements Function<Path, Map<String, String>> {
    @Override
    public Map<String, String> apply(Path sources) {
        var missing = new ArrayList<String>();
        var found = new TreeMap<String, String>();
        for (var type : WorkflowTypes.all()) {
            if (Workflows.ALL.stream().noneMatch(type.contract()::isAssignableFrom)) {
                missing.add(type.type() + " needs a class in RunWorkflows or Workflows.ALL");
            }
        }
        Stream.of(RunKind.values())
                .filter(kind -> !hasCommand(kind))
                .forEach(kind -> missing.add(kind + " needs a StartRunCommand that is registered in Commands"));
        found.put("missing", String.join("\n", missing));
        if (missing.isEmpty()) {
            Names.runKind("AuditWorkflow").ifPresent(kind -> found.putAll(plans(kind)));
        }
        return found;
    }

    private static boolean hasCommand(RunKind kind) {
        try {
            var all = Class.forName("dev.kubeone.client.command.Commands").getDeclaredMethod("all");
            var starts =
                    Class.forName("dev.kubeone.client.command.StartRunCommand").getDeclaredMethod("kind");
            all.setAccessible(true);
            starts.setAccessible(true);
            var commands = ((Map<?, ?>) all.invoke(null))
                    .values().stream().flatMap(OperationParts::withSubcommands).toList();
            for (var command : commands) {
                if (starts.getDeclaringClass().isInstance(command)
                        && kinds(command, starts).contains(kind)) {
                    return true;
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot list the commands", e);
        }
        return false;
    }

    private static Stream<Object> withSubcommands(Object command) {
        var line = new CommandLine(command);
        return Stream.concat(Stream.of(line), line.getSubcommands().values().stream())
                .map(CommandLine::<Object>getCommand);
    }

    /** The kinds that a command starts without flags, and with each of its switches. */
    private static List<Object> kinds(Object command, Method kind) throws ReflectiveOperationException {
        var kinds = new ArrayList<>(List.of(kind.invoke(command)));
        for (var field : command.getClass().getDeclaredFields()) {
            if (field.getType() == boolean.class && field.trySetAccessible()) {
                field.setBoolean(command, true);
                kinds.add(kind.invoke(command));
                field.setBoolean(command, false);
            }
        }
        return kinds;
    }

    private record Ticket(String ticket) {}

    private static Map<String, String> plans(RunKind kind) {
        return Map.of(
                "first",
                steps(kind, "T-1", ""),
                "repeated",
                steps(kind, "T-1", "T-1"),
                "next",
                steps(kind, "T-2", "T-1"));
    }

    /** @param recorded the marker on one of the control planes */
    private static String steps(RunKind kind, String ticket, String recorded) {
        var cluster = UpgradeExample.at("1.34.4").wanted();
        var hosts = cluster.facts().hosts().stream()
                .map(host -> host.host().equals("cp-2") && !recorded.isEmpty()
                        ? host.toBuilder()
                                .files(Map.of("/var/lib/kubeone/completed/audit", Sha256.hex(recorded)))
                                .build()
                        : host)
                .toList();
        var desired = DesiredCluster.of(cluster.manifest(), Example.COMPONENTS).with(RunOptions.of(new Ticket(ticket)));
        var plan = Planner.plan(
                kind,
                ClusterView.of(
                        desired,
                        new ClusterFacts(hosts, cluster.facts().api(), FormerHosts.NONE),
                        OsCatalog.shipped()));
        return plan.nothingToDo()
                ? "nothing to do"
                : plan.steps().map(PlannedStep::name).distinct().collect(Collectors.joining(", "));
    }
}
