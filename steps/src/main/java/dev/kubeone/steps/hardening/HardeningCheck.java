package dev.kubeone.steps.hardening;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.scripts.Uses;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The file modes and ownership of a node, if the manifest enables hardening. */
@Uses("kubelet/modes.sh")
public final class HardeningCheck extends HostCheck<HardeningCheck.Facts> {
    public static final HardeningCheck HARDENING = new HardeningCheck();

    /** @param etcdOwner {@code user:group} of the data directory, on a control plane node */
    public record Facts(List<Mode> modes, Optional<String> etcdOwner) {}

    /** A path with wider access than the benchmark allows. Modes are octal. */
    public record Mode(String path, String current, String wanted) {}

    private HardeningCheck() {
        super("hardening", "file modes and ownership", Facts.class, 30);
    }

    @Override
    public Map<String, String> environment(KubeOneCluster manifest, HostConfig host) {
        return Map.of(
                "CIS_HARDENING",
                String.valueOf(manifest.features().cisHardening().enable()));
    }
}
