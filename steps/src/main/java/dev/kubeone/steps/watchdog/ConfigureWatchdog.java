package dev.kubeone.steps.watchdog;

import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.ComponentArguments;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.ScriptFiles;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.ManagedFiles;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs, updates or removes the API watchdog on a host. It interrupts nothing. */
@Does("configure the API watchdog")
@Uses("watchdog/unit.sh")
public final class ConfigureWatchdog implements HostScript<ConfigureWatchdog.Inputs> {
    public static final String SCRIPT = "/etc/kubeone/api-watchdog.sh";
    public static final String UNIT = "/etc/systemd/system/api-watchdog.service";

    private static final String HEADER = "# Written by kubeone. Changes are overwritten.\n";

    /** @param controlPlanes their addresses, separated by spaces; "" to remove the watchdog */
    public record Inputs(String controlPlanes) {}

    /** The contents of the files, which would make plans too large. */
    public record Files(String watchdogScript, String watchdogService) {}

    @Override
    public boolean wanted(ClusterView view, HostView host) {
        return !Boolean.FALSE.equals(view.manifest().apiEndpoint().watchdog());
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var runs = host.controlPlane() && wanted(view, host);
        var inputs = new Inputs(runs ? addresses(view) : "");
        var differences = differences(host, files(inputs, host.config()));
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .title(runs ? title() : "remove the API watchdog")
                        .inputs(inputs)
                        .planned();
    }

    private static String addresses(ClusterView view) {
        return view.manifest().controlPlane().hosts().stream()
                .map(HostConfig::privateAddress)
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static List<Difference> differences(HostView host, Files files) {
        if (!files.watchdogService().isEmpty() && !host.facts().files().containsKey(UNIT)) {
            return List.of(Difference.because("api-watchdog is not installed"));
        }
        return Stream.of(
                        ManagedFiles.differing(host, SCRIPT, files.watchdogScript()),
                        ManagedFiles.differing(host, UNIT, files.watchdogService()),
                        Optional.of(Difference.because("api-watchdog is not running, or not enabled"))
                                .filter(any -> WatchdogCheck.WATCHDOG.of(host).stopped()))
                .flatMap(Optional::stream)
                .toList();
    }

    static Files files(Inputs inputs, HostConfig host) {
        if (inputs.controlPlanes().isEmpty()) {
            return new Files("", "");
        }
        var others = Stream.of(inputs.controlPlanes().split(" ", -1))
                .filter(address -> !address.equals(host.privateAddress()))
                .map(address -> "https://" + ComponentArguments.inUrl(address) + ":" + ApiEndpoint.API_SERVER_PORT)
                .collect(Collectors.joining(" "));
        return new Files(HEADER + ScriptFiles.text("watchdog/api-watchdog.sh"), HEADER + """
                [Unit]
                Description=Disconnects the clients of a Kubernetes API server that cannot serve them
                StartLimitIntervalSec=0

                [Service]
                ExecStart=/bin/bash %s %s
                SyslogIdentifier=api-watchdog
                Restart=always
                RestartSec=1
                OOMScoreAdjust=-999

                [Install]
                WantedBy=multi-user.target
                """.formatted(SCRIPT, others));
    }

    @Override
    public Class<? extends Record> environment() {
        return Files.class;
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), files(inputs, context.input().target()));
    }
}
