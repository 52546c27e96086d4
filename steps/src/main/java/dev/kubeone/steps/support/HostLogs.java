package dev.kubeone.steps.support;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.support.SupportFiles;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.ScriptReport;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Reads what {@code host-logs.sh} allows from a host. The result is not redacted yet. */
public record HostLogs(Hosts hosts) {
    /** More than the sum of the limits of the script's parts. */
    private static final Duration LIMIT = Duration.ofSeconds(200);

    private static final int LARGEST = 200_000;
    private static final Pattern LINE = Pattern.compile("(file|missing) ([a-z-]+\\.(?:txt|log)) (.*)");

    /** An unreachable host is part of the result. */
    public SupportFiles read(HostConfig host) {
        var what = "read the logs";
        var directory = SupportFiles.directoryOf(host.displayName());
        var command =
                new Command("host-logs", Script.file("support/host-logs.sh").text(), Map.of(), LIMIT);
        try {
            var result = hosts.session(HostAddresses.of(host)).run(command);
            var files = parsed(directory, result.stdout());
            return result.succeeded()
                    ? files
                    : files.and(SupportFiles.lacking(
                            directory,
                            ScriptReport.failure(what, host.displayName(), result)
                                    .why()));
        } catch (HostException e) {
            return SupportFiles.lacking(directory, HostFailures.of(what, e).why());
        }
    }

    private static SupportFiles parsed(String directory, String output) {
        return output.lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> line.group(1).equals("file")
                        ? unpacked(directory + line.group(2), line.group(3))
                        : SupportFiles.lacking(directory + line.group(2), line.group(3)))
                .reduce(new SupportFiles(Map.of(), Map.of()), SupportFiles::and);
    }

    private static SupportFiles unpacked(String path, String packed) {
        try (var gzip =
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(packed)))) {
            return SupportFiles.of(path, new String(gzip.readNBytes(LARGEST), StandardCharsets.UTF_8));
        } catch (IOException | IllegalArgumentException e) {
            return SupportFiles.lacking(path, "the host's output is unreadable: " + e);
        }
    }
}
