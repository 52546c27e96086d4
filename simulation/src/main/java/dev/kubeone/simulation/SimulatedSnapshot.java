package dev.kubeone.simulation;

import dev.kubeone.model.digest.Sha256;
import java.nio.charset.StandardCharsets;

/** A placeholder etcd snapshot with valid metadata and no data. */
final class SimulatedSnapshot {
    private SimulatedSnapshot() {}

    /** The output of the snapshot script. */
    static String taken(long revision) {
        var content = content(revision).getBytes(StandardCharsets.UTF_8);
        return "bytes=" + content.length + "\nsha256=" + Sha256.hex(content) + "\nstatus={\"hash\":" + revision * 31
                + ",\"revision\":" + revision + ",\"totalKey\":" + revision / 2 + "}\n";
    }

    static String content(long revision) {
        return "a simulated snapshot of etcd at revision " + revision + "\n";
    }
}
