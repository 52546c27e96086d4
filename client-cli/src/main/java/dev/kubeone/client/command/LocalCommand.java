package dev.kubeone.client.command;

import dev.kubeone.client.local.LocalMode;
import dev.kubeone.client.local.LocalStatus;
import dev.kubeone.client.output.Logging;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.text.UtcTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "local",
        description = {
            "Manage the local Temporal server and worker.",
            "Local mode is used if no server is configured. Commands start both processes on demand and "
                    + "leave them running."
        },
        footer = {"", "Example:", "  kubeone-client local status"})
final class LocalCommand extends GroupCommand {

    @Command(
            name = "status",
            description = {"Show the status of the local server and workers.", "Does not start any process."},
            footer = {"", "Example:", "  kubeone-client local status"})
    int status(@Mixin OutputOption output) {
        var status = LocalMode.of(console()).status();
        return output.answer(status, lines(status));
    }

    @Command(
            name = "start",
            description = "Start the local server and worker if they are not running.",
            footer = {"", "Example:", "  kubeone-client local start"})
    int start(@Mixin OutputOption output) {
        Logging.quiet();
        LocalMode.of(console()).open(Purpose.START).close();
        return status(output);
    }

    @Command(
            name = "stop",
            description = {
                "Stop the local server and workers.",
                "Runs remain in the database and resume after the next start."
            },
            footer = {"", "Example:", "  kubeone-client local stop"})
    int stop(@Mixin OutputOption output) {
        var local = LocalMode.of(console());
        var ran = local.status().server().running();
        local.stop();
        if (ran) {
            notice("Stopped the local server and its workers; open runs resume at the next start");
        }
        return status(output);
    }

    @Command(
            name = "logs",
            description = "Print the last lines of the server or worker log.",
            footer = {"", "Example:", "  kubeone-client local logs server -n 100"})
    int logs(
            @Mixin OutputOption output,
            @Parameters(
                            arity = "0..1",
                            defaultValue = "worker",
                            paramLabel = "server|worker",
                            description = "Log to print. Default: ${DEFAULT-VALUE}.")
                    LogName which,
            @Option(
                            names = {"-n", "--lines"},
                            defaultValue = "40",
                            paramLabel = "N",
                            description = "Number of lines to print. Default: ${DEFAULT-VALUE}.")
                    int lines) {
        if (lines < 1) {
            throw invalid("--lines must be at least 1");
        }
        var local = LocalMode.of(console());
        var document = new LinkedHashMap<String, Object>();
        document.put("file", local.logFile(which.name()));
        document.put("lines", local.log(which.name(), lines));
        var text = new ArrayList<String>();
        text.add("==> " + local.logFile(which.name()));
        text.addAll(local.log(which.name(), lines));
        return output.answer(document, text);
    }

    enum LogName {
        server,
        worker
    }

    private static List<String> lines(LocalStatus status) {
        var lines = new ArrayList<String>();
        lines.add("server  " + part(status.server()));
        lines.add("worker  " + part(status.worker()));
        if (status.simulatedWorker().running()) {
            lines.add("worker  " + part(status.simulatedWorker()));
        }
        if (!status.server().webUi().isEmpty()) {
            lines.add("Web UI  " + status.server().webUi());
        }
        lines.add("state   " + status.folder());
        return lines;
    }

    private static String part(LocalStatus.Part part) {
        return part.running()
                ? part.kind() + (part.address().isEmpty() ? "" : " on " + part.address()) + ", PID " + part.pid()
                        + ", since " + UtcTime.text(part.startedAtMs())
                : "not running";
    }
}
