package dev.kubeone.steps.upkeep;

import dev.kubeone.steps.scripts.Script;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The contents of the timer's files, which are the same on every control plane. */
public record UpkeepFiles(String snapshotScript, String renewalScript, String upkeepService, String upkeepTimer) {
    static final String TIMER = "/etc/systemd/system/control-plane-upkeep.timer";

    private static final String SERVICE = "/etc/systemd/system/control-plane-upkeep.service";
    private static final String SNAPSHOT_SCRIPT = "/etc/kubeone/upkeep-snapshot.sh";
    private static final String RENEWAL_SCRIPT = "/etc/kubeone/upkeep-renewal.sh";
    private static final String HEADER = "# Written by kubeone. Changes are overwritten.\n";

    static final Script SNAPSHOT = Script.file("upkeep/before-snapshot.sh")
            .with("etcd/etcd.sh", "packages/pull.sh", "etcd/snapshot-tool.sh", "upkeep/runs.sh")
            .then(Script.file("etcd/take-snapshot.sh"))
            .then(Script.file("upkeep/keep-snapshot.sh"));

    static final Script RENEWAL = Script.file("upkeep/renewal.sh")
            .with(
                    "etcd/etcd.sh",
                    "controlplane/api-server.sh",
                    "kubelet/respawn.sh",
                    "pki/bundle.sh",
                    "pki/user-pods.sh",
                    "pki/renew.sh",
                    "rotation/rotation.sh",
                    "upkeep/runs.sh");

    public static final UpkeepFiles ALL = new UpkeepFiles(
            HEADER + SNAPSHOT.text(),
            HEADER + RENEWAL.text(),
            HEADER + """
            [Unit]
            Description=Takes a daily etcd snapshot and renews the control plane certificates

            [Service]
            Type=oneshot
            # The renewal also runs if the snapshot fails.
            ExecStart=/bin/bash -c 'if bash %1$s; then bash %2$s; else bash %2$s; exit 1; fi'
            SyslogIdentifier=control-plane-upkeep
            RuntimeDirectory=control-plane-upkeep
            TimeoutStartSec=45min
            """.formatted(SNAPSHOT_SCRIPT, RENEWAL_SCRIPT),
            HEADER + """
            [Unit]
            Description=Hourly upkeep of the Kubernetes control plane

            [Timer]
            OnActiveSec=1h
            OnUnitInactiveSec=1h
            RandomizedDelaySec=10min

            [Install]
            WantedBy=timers.target
            """);

    public SortedMap<String, String> byPath() {
        return new TreeMap<>(Map.of(
                SNAPSHOT_SCRIPT,
                snapshotScript,
                RENEWAL_SCRIPT,
                renewalScript,
                SERVICE,
                upkeepService,
                TIMER,
                upkeepTimer));
    }
}
