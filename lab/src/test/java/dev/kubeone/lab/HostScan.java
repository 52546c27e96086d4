package dev.kubeone.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;

/** Finds cluster leftovers on a host with {@code lab/lib/scan.sh}, which shares no code with the product. */
public final class HostScan {
    private final LabHosts hosts;
    private final String script;

    public HostScan(LabHosts hosts) {
        this.hosts = hosts;
        try {
            this.script = Files.readString(Checkout.ROOT.resolve("lab/lib/scan.sh"));
        } catch (IOException e) {
            throw new UncheckedIOException("reading the scan", e);
        }
    }

    /** Returns one line per finding. Binaries that a reset may keep are not reported. */
    public List<String> findings(String host) {
        return findings(host, "");
    }

    /** Also reports packages, binaries, repositories and package holds. */
    public List<String> findingsWithPackages(String host) {
        return findings(host, "PACKAGES=1\n");
    }

    private List<String> findings(String host, String inputs) {
        var ended = hosts.tryOnHost(host, inputs + script);
        var lines = ended.output().lines().toList();
        // Check the exit code against the output, so that an aborted scan is not mistaken for a clean host.
        if (ended.code() != (lines.isEmpty() ? 0 : 1)) {
            throw new AssertionError(
                    "the scan of " + host + " exited with code " + ended.code() + ":\n" + ended.output());
        }
        return lines;
    }
}
