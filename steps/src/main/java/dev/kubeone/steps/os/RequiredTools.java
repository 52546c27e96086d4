package dev.kubeone.steps.os;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import java.util.List;

/** The programs that scripts need. They are installed after the proxy and the CAs are configured. */
public final class RequiredTools extends Feature {
    public RequiredTools() {
        super("required-tools", DriftKind.os, "tools that minimal images lack, such as tar");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(new OnHost(HostPhase.PREPARE, new InstallPrograms()));
    }
}
